# The HTTP API of Trefoil, as served at /q/openapi. It is written by hand; OpenApiTest compares it with the code.
# The Swagger page fills in the `example` of a parameter. So optional ones have `x-sample`, which only tests use.
openapi: 3.1.0
info:
  title: Trefoil
  version: 0.1.0
  description: |
    A fault-tolerant key-value store. Three or five nodes keep each key; any node answers any request. All
    operations on one key are linearizable. Each operation has exactly one of these outcomes: done,
    refused (a condition did not hold), not done (safe to repeat), unknown. docs/reference/http.md has examples.
  license:
    name: Apache-2.0
    identifier: Apache-2.0
servers:
  - url: /
    description: The node that serves this description.
tags:
  - name: Keys and values
    description: Create, read, write, compare and set, delete, list; many at once.
  - name: Cluster
    description: The cluster as the answering node sees it.
paths:
  /v1/kv/{key}:
    parameters:
      - $ref: '#/components/parameters/Key'
      - $ref: '#/components/parameters/Timeout'
    post:
      operationId: createValue
      tags: [Keys and values]
      summary: Create a key
      description: |
        Writes the value if the key has none. An existing value is not changed. Without a body and with
        the query parameters of `/v1/kv:add` or `/v1/kv:expire`, it does what these do.
      parameters:
        - $ref: '#/components/parameters/IdempotencyKey'
        - $ref: '#/components/parameters/Ack'
        - $ref: '#/components/parameters/TimeToLive'
      requestBody: {$ref: '#/components/requestBodies/Value'}
      responses:
        '200':
          description: The number was added. The answer is the sum.
          headers:
            Trefoil-Acknowledgements: {$ref: '#/components/headers/Acknowledgements'}
            Trefoil-Fencing-Token: {$ref: '#/components/headers/FencingToken'}
            ETag: {$ref: '#/components/headers/ETag'}
          content:
            text/plain:
              schema: {type: integer, format: int64}
              example: 43
        '201':
          description: The key was created.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
            Location:
              description: The path of the value. It is correct for every key.
              schema: {type: string}
              example: /v1/kv/greetings/en
            Trefoil-Acknowledgements: {$ref: '#/components/headers/Acknowledgements'}
            Trefoil-Fencing-Token: {$ref: '#/components/headers/FencingToken'}
            Trefoil-Coordinator: {$ref: '#/components/headers/Coordinator'}
            Trefoil-Epoch: {$ref: '#/components/headers/Epoch'}
        '204':
          description: The expiry was changed.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
            Trefoil-Acknowledgements: {$ref: '#/components/headers/Acknowledgements'}
            Trefoil-Fencing-Token: {$ref: '#/components/headers/FencingToken'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '408': {$ref: '#/components/responses/TooSlow'}
        '409':
          description: The key already has a value, whose version is in the header ETag. Or the addition is not possible.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              examples:
                already-exists:
                  value:
                    type: urn:trefoil:problem:already-exists
                    title: The key already has a value
                    status: 409
                    detail: The key already has a value; it was not changed.
                    outcome: refused
                    version: 1.19a8c6f3b2d0000.5f1c9e0a77b3d214.1000000000003.1
                not-a-number:
                  value:
                    type: urn:trefoil:problem:not-a-number
                    title: The key's value is not a number
                    status: 409
                    detail: The key's value is not a whole decimal number of 64 bits. Nothing was changed.
                    outcome: refused
                number-overflow:
                  value:
                    type: urn:trefoil:problem:number-overflow
                    title: The sum is out of range
                    status: 409
                    detail: The sum would have more than 64 bits. Nothing was changed.
                    outcome: refused
        '412': {$ref: '#/components/responses/PreconditionFailed'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/Encoded'}
        '422': {$ref: '#/components/responses/IdempotencyKeyReused'}
        '429': {$ref: '#/components/responses/Overloaded'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '507': {$ref: '#/components/responses/DiskFull'}
        '520': {$ref: '#/components/responses/OutcomeUnknown'}
    put:
      operationId: putValue
      tags: [Keys and values]
      summary: Write a key
      description: |
        Without a condition, the value is always written. `If-Match: *` writes only if the key has a
        value; `If-Match: "etag"` compares and sets; `If-None-Match: *` writes only if it has none.
        Without `Trefoil-TTL` the new value does not expire, even if the old one did.
      parameters:
        - $ref: '#/components/parameters/IfMatch'
        - name: If-None-Match
          in: header
          description: '`*`: the value is written only if the key has none.'
          schema: {type: string, enum: ['*']}
          x-sample: '*'
        - $ref: '#/components/parameters/IdempotencyKey'
        - $ref: '#/components/parameters/Ack'
        - $ref: '#/components/parameters/TimeToLive'
      requestBody: {$ref: '#/components/requestBodies/Value'}
      responses:
        '201':
          description: The key was created, under the condition `If-None-Match`.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
            Trefoil-Acknowledgements: {$ref: '#/components/headers/Acknowledgements'}
            Trefoil-Fencing-Token: {$ref: '#/components/headers/FencingToken'}
            Trefoil-Coordinator: {$ref: '#/components/headers/Coordinator'}
            Trefoil-Epoch: {$ref: '#/components/headers/Epoch'}
        '204':
          description: The key was written.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
            Trefoil-Acknowledgements: {$ref: '#/components/headers/Acknowledgements'}
            Trefoil-Fencing-Token: {$ref: '#/components/headers/FencingToken'}
            Trefoil-Coordinator: {$ref: '#/components/headers/Coordinator'}
            Trefoil-Epoch: {$ref: '#/components/headers/Epoch'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '408': {$ref: '#/components/responses/TooSlow'}
        '412': {$ref: '#/components/responses/PreconditionFailed'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/Encoded'}
        '422': {$ref: '#/components/responses/IdempotencyKeyReused'}
        '429': {$ref: '#/components/responses/Overloaded'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '507': {$ref: '#/components/responses/DiskFull'}
        '520': {$ref: '#/components/responses/OutcomeUnknown'}
    get:
      operationId: getValue
      tags: [Keys and values]
      summary: Read a key
      description: |
        The value as it was stored, with its media type. The read is linearizable: it sees every write
        that was acknowledged before the request began.
      parameters:
        - $ref: '#/components/parameters/Consistency'
        - $ref: '#/components/parameters/IfNoneMatch'
      responses:
        '200':
          description: The value.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
            Last-Modified: {$ref: '#/components/headers/LastModified'}
            Trefoil-Expires: {$ref: '#/components/headers/Expires'}
            Trefoil-Consistency: {$ref: '#/components/headers/Consistency'}
            Trefoil-Coordinator: {$ref: '#/components/headers/Coordinator'}
            Trefoil-Epoch: {$ref: '#/components/headers/Epoch'}
          content:
            '*/*':
              schema: {$ref: '#/components/schemas/Value'}
              example: hello
        '304': {$ref: '#/components/responses/NotModified'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '429': {$ref: '#/components/responses/Overloaded'}
        '503': {$ref: '#/components/responses/Unavailable'}
    head:
      operationId: headValue
      tags: [Keys and values]
      summary: Read a key without its value
      description: The same status and headers as GET. Content-Length is the length of the value.
      parameters:
        - $ref: '#/components/parameters/Consistency'
        - $ref: '#/components/parameters/IfNoneMatch'
      responses:
        '200':
          description: The key has a value.
          headers:
            Content-Length:
              description: The value's length in bytes.
              schema: {type: integer}
              example: 5
            ETag: {$ref: '#/components/headers/ETag'}
            Last-Modified: {$ref: '#/components/headers/LastModified'}
            Trefoil-Expires: {$ref: '#/components/headers/Expires'}
            Trefoil-Consistency: {$ref: '#/components/headers/Consistency'}
            Trefoil-Coordinator: {$ref: '#/components/headers/Coordinator'}
            Trefoil-Epoch: {$ref: '#/components/headers/Epoch'}
        '304': {$ref: '#/components/responses/NotModified'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '429': {$ref: '#/components/responses/Overloaded'}
        '503': {$ref: '#/components/responses/Unavailable'}
    delete:
      operationId: deleteValue
      tags: [Keys and values]
      summary: Delete a key
      description: Deletes the key. With `If-Match`, deletes it only if it has one of the named versions.
      parameters:
        - $ref: '#/components/parameters/IfMatch'
        - $ref: '#/components/parameters/IdempotencyKey'
        - $ref: '#/components/parameters/Ack'
      responses:
        '204':
          description: The key was deleted.
          headers:
            Trefoil-Acknowledgements: {$ref: '#/components/headers/Acknowledgements'}
            Trefoil-Coordinator: {$ref: '#/components/headers/Coordinator'}
            Trefoil-Epoch: {$ref: '#/components/headers/Epoch'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '412': {$ref: '#/components/responses/PreconditionFailed'}
        '422': {$ref: '#/components/responses/IdempotencyKeyReused'}
        '429': {$ref: '#/components/responses/Overloaded'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '520': {$ref: '#/components/responses/OutcomeUnknown'}
  /v1/kv:
    get:
      operationId: listKeys
      tags: [Keys and values]
      summary: List keys
      description: |
        The keys in the order of their bytes. A page has every key that had a value during the whole
        request, and none that had no value during all of it. To get the next page, send `next` as
        `after`, until `next` is null. With `Accept: application/x-ndjson` the answer is a stream of all
        keys, one a line; its last line has `next`, or `problem` if the list broke off.
      parameters:
        - name: prefix
          in: query
          description: Only keys that begin with this text.
          schema: {type: string}
          x-sample: greetings/
        - name: delimiter
          in: query
          description: |
            Lists one level, such as with `/`. Keys that have this text behind the prefix are left out. Their
            folders are in `prefixes`, or in a stream in lines with `prefix`. A folder counts as one key.
          schema: {type: string}
          x-sample: /
        - name: start
          in: query
          description: Only this key and greater ones. A whole key, including the prefix; it need not exist.
          schema: {type: string}
          x-sample: greetings/a
        - name: end
          in: query
          description: Only keys below this one. It must not be below `start`.
          schema: {type: string}
          x-sample: greetings/n
        - name: reverse
          in: query
          description: Whether the greatest key comes first. `start` is still the lower bound.
          schema: {type: boolean, default: false}
          x-sample: true
        - name: after
          in: query
          description: The list begins after this key or folder; with `reverse`, below it.
          schema: {type: string}
          x-sample: greetings/en
        - name: limit
          in: query
          description: |
            How many keys. A page has 1,000 unless you set it, and at most 10,000 (`trefoil.limits.list-keys`).
            A stream and a count have no limit unless you set one.
          schema: {type: integer, minimum: 1}
          x-sample: 100
        - name: values
          in: query
          description: Whether each key comes with its value.
          schema: {type: boolean, default: false}
          x-sample: true
        - name: partial
          in: query
          description: |
            Whether keys without a quorum are left out. The answer, or the last line of a stream, then has
            `unavailable`. Otherwise such keys make the request fail.
          schema: {type: boolean, default: false}
          x-sample: true
        - name: count
          in: query
          description: Whether the answer is only the number of keys and their size.
          schema: {type: boolean, default: false}
          x-sample: true
        - $ref: '#/components/parameters/Timeout'
      responses:
        '200':
          description: The keys, or their number.
          headers:
            Trefoil-Coordinator: {$ref: '#/components/headers/Coordinator'}
            Trefoil-Epoch: {$ref: '#/components/headers/Epoch'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/KeyPage'}
              examples:
                keys:
                  value:
                    keys:
                      - key: greetings/en
                        version: 1.1a204bc9f3b0000.5f1c9e0a77b3d214.1000000000003.1
                        size: 5
                        contentType: text/plain
                    next: greetings/en
                count:
                  value: {keys: [], next: null, count: 120000, bytes: 25600000}
            application/x-ndjson:
              schema: {type: string}
              example: |
                {"key":"greetings/en","version":"1.1a204bc9f3b0000.5f1c9e0a77b3d214.1000000000003.1","size":5,"contentType":"text/plain"}
                {"next":null}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/Overloaded'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /v1/watch:
    get:
      operationId: watchKeys
      tags: [Keys and values]
      summary: Be told when keys change
      description: |
        Server-sent events: `begin`, then `put`, `delete` and `expire` for each change, and `end` with a
        problem if the watch breaks off. The last state of each key always arrives. With `wait`, the
        answer is a JSON document with the next changes. Send the last position as `since` to any node to
        miss nothing. If `resumed` is false, list the keys.
      parameters:
        - name: key
          in: query
          description: The key to watch.
          schema: {type: string}
          example: greetings/en
        - name: prefix
          in: query
          description: In place of `key`, all keys that begin with this text; empty for all keys.
          schema: {type: string}
          x-sample: greetings/
        - name: values
          in: query
          description: Whether a `put` comes with the new value.
          schema: {type: boolean, default: false}
          x-sample: true
        - name: since
          in: query
          description: The position after the last known change. `Last-Event-ID` is used first.
          schema: {type: string}
          x-sample: 1.1231d8071f18a553-1-13
        - name: wait
          in: query
          description: For long polling, how long to wait for a change; 1ms to 60s. Without it the answer is a stream.
          schema: {type: string}
          example: 30s
        - name: Last-Event-ID
          in: header
          description: The same as `since`, as browsers send it.
          schema: {type: string}
          x-sample: 1.1231d8071f18a553-1-13
      responses:
        '200':
          description: The changes.
          headers:
            Trefoil-Coordinator: {$ref: '#/components/headers/Coordinator'}
            Trefoil-Epoch: {$ref: '#/components/headers/Epoch'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/KeyChanges'}
              example:
                resumed: true
                changes:
                  - event: put
                    key: greetings/en
                    version: 1.1a204bc9f3b0000.5f1c9e0a77b3d214.1000000000003.1
                position: 1.5f1c9e0a77b3d214-1-14
            text/event-stream:
              schema: {type: string}
              example: |
                event:put
                data:{"key":"greetings/en","version":"1.1a204bc9f3b0000.5f1c9e0a77b3d214.1000000000003.1"}
                id:1.5f1c9e0a77b3d214-1-13

                event:end
                data:{"type":"urn:trefoil:problem:answer-not-read","title":"The client did not read the answer in time","status":408,"detail":"The client left events unread for 30000 ms (trefoil.limits.slow-watcher).","outcome":"none"}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/Overloaded'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /v1/kv:add:
    post:
      operationId: addToValue
      tags: [Keys and values]
      summary: Add to a number
      description: |
        Adds to the whole number that is the key's value; no value counts as 0. The expiry stays, and
        `Trefoil-TTL` counts only for a new key.
      parameters:
        - $ref: '#/components/parameters/KeyInQuery'
        - name: add
          in: query
          required: true
          description: The whole number to add.
          schema: {type: integer, format: int64}
          example: 1
        - name: min
          in: query
          description: The lowest sum that is allowed. A lower one is refused with 412.
          schema: {type: integer, format: int64}
          x-sample: 0
        - name: max
          in: query
          description: The highest sum that is allowed.
          schema: {type: integer, format: int64}
          x-sample: 100
        - $ref: '#/components/parameters/TimeToLive'
        - $ref: '#/components/parameters/IfMatch'
        - $ref: '#/components/parameters/IdempotencyKey'
        - $ref: '#/components/parameters/Ack'
        - $ref: '#/components/parameters/Timeout'
      responses:
        '200':
          description: The number was added. The answer is the sum.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
            Trefoil-Acknowledgements: {$ref: '#/components/headers/Acknowledgements'}
            Trefoil-Fencing-Token: {$ref: '#/components/headers/FencingToken'}
          content:
            application/json:
              schema: {type: integer, format: int64}
              example: 43
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409':
          description: The value is not a whole number, or the sum would have more than 64 bits.
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              example:
                type: urn:trefoil:problem:not-a-number
                title: The key's value is not a number
                status: 409
                detail: The key's value is not a whole decimal number of 64 bits. Nothing was changed.
                outcome: refused
        '412': {$ref: '#/components/responses/PreconditionFailed'}
        '422': {$ref: '#/components/responses/IdempotencyKeyReused'}
        '429': {$ref: '#/components/responses/Overloaded'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '507': {$ref: '#/components/responses/DiskFull'}
        '520': {$ref: '#/components/responses/OutcomeUnknown'}
  /v1/kv:expire:
    post:
      operationId: expireValue
      tags: [Keys and values]
      summary: Change the expiry of a key
      description: The value stays as it is, and gets a new ETag.
      parameters:
        - $ref: '#/components/parameters/KeyInQuery'
        - name: expire
          in: query
          required: true
          description: How long the value lives from now on, as in `Trefoil-TTL`, or `never`.
          schema: {type: string, pattern: '^([0-9]{1,11}(ms|s|m|h|d)|never)$'}
          example: 30s
        - $ref: '#/components/parameters/IfMatch'
        - $ref: '#/components/parameters/IdempotencyKey'
        - $ref: '#/components/parameters/Ack'
        - $ref: '#/components/parameters/Timeout'
      responses:
        '204':
          description: The expiry was changed.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
            Trefoil-Acknowledgements: {$ref: '#/components/headers/Acknowledgements'}
            Trefoil-Fencing-Token: {$ref: '#/components/headers/FencingToken'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '412': {$ref: '#/components/responses/PreconditionFailed'}
        '422': {$ref: '#/components/responses/IdempotencyKeyReused'}
        '429': {$ref: '#/components/responses/Overloaded'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '507': {$ref: '#/components/responses/DiskFull'}
        '520': {$ref: '#/components/responses/OutcomeUnknown'}
  /v1/kv:batch:
    post:
      operationId: runBatch
      tags: [Keys and values]
      summary: Carry out many operations
      description: |
        Operations on one key take effect in their order, those on different keys in any order. The
        answer has one outcome for each, in the order of the request. The status is 200 even if some
        operations failed. With the media type `application/x-ndjson`, the body has one operation a line,
        and the answer one outcome a line.
      parameters:
        - $ref: '#/components/parameters/Ack'
        - $ref: '#/components/parameters/Timeout'
      requestBody: {$ref: '#/components/requestBodies/Batch'}
      responses:
        '200':
          description: One outcome for each operation.
          headers:
            Trefoil-Coordinator: {$ref: '#/components/headers/Coordinator'}
            Trefoil-Epoch: {$ref: '#/components/headers/Epoch'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/BatchOutcomes'}
              example:
                outcomes:
                  - status: 204
                    version: 1.1a204bc9f3b0000.5f1c9e0a77b3d214.1000000000003.1
                    acknowledgements: 2
                  - type: urn:trefoil:problem:not-found
                    title: The key has no value
                    status: 404
                    detail: The key has no value.
                    outcome: refused
            application/x-ndjson:
              schema: {type: string}
              example: |
                {"status":204,"version":"1.1a204bc9f3b0000.5f1c9e0a77b3d214.1000000000003.1","acknowledgements":2}
                {"status":200,"version":"1.1a204bc9f3b0000.5f1c9e0a77b3d214.1000000000004.1","value":"bonjour"}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '408': {$ref: '#/components/responses/TooSlow'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/Encoded'}
        '429': {$ref: '#/components/responses/Overloaded'}
  /v1/kv:unordered:
    post:
      operationId: runUnorderedBatch
      tags: [Keys and values]
      summary: Carry out independent operations that share a request
      description: |
        A batch whose operations have no order. Each counts as a request of its own, and its outcome is sent as
        soon as it is known, with its `index`. It has at most 100 operations and 128 KiB. A read gets 413 if its
        value is above 16 KiB, or if the answer is full; read that key alone.
      parameters:
        - $ref: '#/components/parameters/Ack'
        - $ref: '#/components/parameters/Timeout'
      requestBody: {$ref: '#/components/requestBodies/Batch'}
      responses:
        '200':
          description: One outcome for each operation, in any order.
          headers:
            Trefoil-Coordinator: {$ref: '#/components/headers/Coordinator'}
            Trefoil-Epoch: {$ref: '#/components/headers/Epoch'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/BatchOutcomes'}
              example:
                outcomes:
                  - index: 0
                    status: 204
                    version: 1.1a204bc9f3b0000.5f1c9e0a77b3d214.1000000000003.1
                    fencingToken: '117662418426658817'
                    acknowledgements: 2
            application/x-ndjson:
              schema: {type: string}
              example: |
                {"index":0,"status":204,"acknowledgements":2}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '408': {$ref: '#/components/responses/TooSlow'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/Encoded'}
        '429': {$ref: '#/components/responses/Overloaded'}
  /v1/kv:transaction:
    post:
      operationId: runTransaction
      tags: [Keys and values]
      summary: Carry out several operations atomically
      description: |
        Applies all operations of a batch at one instant, or none. They take effect in their order, and
        each sees the earlier ones. A GET with `ifMatch` or `ifNoneMatch` only checks its condition.
        Reading or deleting an absent key is no failure. A transaction may read 4 MiB of values, and write
        1 MiB. Its operations take no `idempotencyKey`; use the header.
      parameters:
        - $ref: '#/components/parameters/IdempotencyKey'
        - $ref: '#/components/parameters/Timeout'
      requestBody: {$ref: '#/components/requestBodies/Batch'}
      responses:
        '200':
          description: The transaction is committed. There is one outcome for each operation.
          headers:
            Trefoil-Coordinator: {$ref: '#/components/headers/Coordinator'}
            Trefoil-Epoch: {$ref: '#/components/headers/Epoch'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/BatchOutcomes'}
              example:
                outcomes:
                  - status: 204
                    version: 1.1a204bc9f3b0000.5f1c9e0a77b3d214.1000000000003.2
                    acknowledgements: 2
            application/x-ndjson:
              schema: {type: string}
              example: |
                {"status":204,"version":"1.1a204bc9f3b0000.5f1c9e0a77b3d214.1000000000003.2","acknowledgements":2}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '408': {$ref: '#/components/responses/TooSlow'}
        '409':
          description: An addition found no number, or its sum has more than 64 bits. `failed` names it.
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              example:
                type: urn:trefoil:problem:not-a-number
                title: The key's value is not a number
                status: 409
                detail: Operation 0 on 'greetings/fr' failed, so nothing was written.
                outcome: refused
        '412': {$ref: '#/components/responses/PreconditionFailed'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/Encoded'}
        '422': {$ref: '#/components/responses/IdempotencyKeyReused'}
        '429': {$ref: '#/components/responses/Overloaded'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '507': {$ref: '#/components/responses/DiskFull'}
        '520': {$ref: '#/components/responses/OutcomeUnknown'}
  /v1/kv:announce:
    post:
      operationId: announce
      tags: [Keys and values]
      summary: Announce a bulk operation
      description: |
        Writes a line to the audit log and an event to the timeline, with the client and the prefix. No key
        is changed. Call it before a loop that deletes, restores or saves many keys. A backup needs the role
        `backup`, and the others need the role `writer` for the prefix.
      parameters:
        - name: action
          in: query
          required: true
          description: What the client is about to do.
          example: delete
          schema: {type: string, enum: [delete, restore, backup]}
        - name: prefix
          in: query
          description: What the keys begin with. Without it, all keys are meant.
          schema: {type: string}
          x-sample: cache/
      responses:
        '204':
          description: It is recorded.
          headers:
            Trefoil-Coordinator: {$ref: '#/components/headers/Coordinator'}
            Trefoil-Epoch: {$ref: '#/components/headers/Epoch'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/Overloaded'}
  /v1/kv:ingest:
    post:
      operationId: ingest
      tags: [Cluster]
      summary: Store a page of a restore
      description: |
        `trefoil restore` fills a closed cluster with these requests. They need the role `operator` and the header
        `Trefoil-Restore: true`. Within a partition, the keys of all pages must ascend.
      parameters:
        - name: restore
          in: query
          required: true
          description: A random number that all pages of one restore have.
          example: 1
          schema: {type: integer, format: int64, minimum: 0}
      requestBody:
        description: A `SavedPage` of backup.proto, with 2,000 records and 2 MiB at most.
        content:
          application/x-protobuf:
            schema: {type: string, format: binary}
      responses:
        '200':
          description: Whether all replicas hold the page. If not, some may, and its keys must be written with PUT.
          headers:
            Trefoil-Coordinator: {$ref: '#/components/headers/Coordinator'}
            Trefoil-Epoch: {$ref: '#/components/headers/Epoch'}
          content:
            application/json:
              schema:
                type: object
                required: [stored]
                properties:
                  stored: {type: boolean, description: Whether all replicas hold the page.}
                  alone: {type: boolean, description: Whether the nodes hold nothing but pages of this restore.}
                  checksum: {type: integer, description: A checksum of the records that were stored.}
              example: {stored: true, alone: true, checksum: 0}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '429': {$ref: '#/components/responses/Overloaded'}
  /v1/cluster:
    get:
      operationId: getCluster
      tags: [Cluster]
      summary: Describe the cluster
      description: |
        The cluster map, and the state of each node according to membership. Two nodes may give different
        answers until both have learned of a change. The first request after a pause waits until all live
        members have reported their load, for three seconds at most.
      responses:
        '200':
          description: The cluster.
          headers:
            Trefoil-Coordinator: {$ref: '#/components/headers/Coordinator'}
            Trefoil-Epoch: {$ref: '#/components/headers/Epoch'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Cluster'}
              example:
                name: trefoil
                id: 4be1c02d9a7f6e35
                epoch: 1
                summary:
                  level: warning
                  message: Each key has only 1 of 3 replicas; all keys are available.
                  reason: There are too few members.
                  advice: Start more nodes, until there are 3.
                  problems:
                    - level: warning
                      message: Each key has only 1 of 3 replicas; all keys are available.
                      reason: There are too few members.
                      advice: Start more nodes, until there are 3.
                version: 14
                versionHeldBy: []
                state: never-closed
                replaces: null
                stable: true
                council: [5f1c9e0a77b3d214]
                steward: 5f1c9e0a77b3d214
                partitions:
                  total: 4096
                  fullyReplicated: 4096
                  unverified: 0
                  moving: 0
                  underReplicated: 0
                  unavailable: 0
                  forced: 0
                replication: 3
                waitingFor: []
                outage: null
                forcedEpoch: 0
                secondsSinceForced: null
                damaged: []
                damagedAt: []
                setAsideAt: []
                outdated: []
                awaited: []
                silent: []
                starting: []
                far: []
                blocked: []
                cloned: false
                informed: true
                soleSeed: false
                decommissioned: []
                lastBackup: {finished: '2026-11-23T02:00:00.250Z', secondsAgo: 600}
                busiest: {keyShare: 0.02, clientShare: 0.4}
                members:
                  - name: node-1
                    id: 5f1c9e0a77b3d214
                    status: active
                    state: alive
                    http: 10.0.0.1:8080
                    peer: 10.0.0.1:7400
                    zone: ''
                    machine: ''
                    protocolVersion: 14
                    replicas: 4096
                    keys: 120000
                    bytes: 25600000
                    diskUsePercent: 41
                    epoch: 1
                    clockOffsetMs: 0
                    release: 0.1.0
                    tokensFingerprint: 0
                    load:
                      seconds: 6.25
                      served: 5200
                      refused: 0
                      failed: 0
                      cpuCores: 0.21
                      cpuLimitCores: 2.0
                      memoryBytes: 314572800
                      memoryLimitBytes: 536870912
                activities: []
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /v1/whoami:
    get:
      operationId: getCaller
      tags: [Cluster]
      summary: Show who the client is, and what it may do
      description: Any token with a role may ask. A client without a token gets 401 if it may do nothing.
      responses:
        '200':
          description: The client.
          headers:
            Trefoil-Coordinator: {$ref: '#/components/headers/Coordinator'}
            Trefoil-Epoch: {$ref: '#/components/headers/Epoch'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Caller'}
              example:
                name: shop
                tokensRequired: true
                grants: [{role: writer, prefix: orders/}]
                expires: '2027-01-01T00:00:00Z'
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
  /v1/cluster/routes:
    get:
      operationId: getRoutes
      tags: [Cluster]
      summary: Tell a client library which node is best for each key
      description: |
        Any node serves any key, but a key's proposer needs the fewest messages. The answer has an ETag.

        Any request may name its cluster in the header `Trefoil-Cluster`. A node of another cluster answers with 421 and
        the problem `urn:trefoil:problem:wrong-cluster`: "The request is meant for another cluster".
      responses:
        '200':
          description: The routes.
          headers:
            Trefoil-Coordinator: {$ref: '#/components/headers/Coordinator'}
            Trefoil-Epoch: {$ref: '#/components/headers/Epoch'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Routes'}
              example:
                cluster: 7d1c9e0a77b3d214
                nodes: [{name: node-1, address: '127.0.0.1:8080'}]
                proposers: [0, 0]
        '304':
          description: The routes still have the ETag that If-None-Match names.
          headers:
            Trefoil-Coordinator: {$ref: '#/components/headers/Coordinator'}
            Trefoil-Epoch: {$ref: '#/components/headers/Epoch'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /v1/cluster/ring:
    get:
      operationId: getRing
      tags: [Cluster]
      summary: List the replicas and the health of each partition
      description: |
        According to the cluster map of the answering node. Each node is listed once in `members`; the
        other fields name a node by its position in that list, from 0.
        The answer has an ETag, and is compressed for clients that accept gzip.
      responses:
        '200':
          description: The ring.
          headers:
            Trefoil-Coordinator: {$ref: '#/components/headers/Coordinator'}
            Trefoil-Epoch: {$ref: '#/components/headers/Epoch'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Ring'}
              example:
                epoch: 4
                partitions: 2
                replication: 3
                members:
                  - name: node-1
                    id: 5f1c9e0a77b3d214
                    zone: ''
                    weight: 1
                    status: active
                    replicas: 2
                    share: 1.0
                replicas: [[0], [0]]
                moving: {}
                conditions: [fullyReplicated, unverified, underReplicated, unavailable]
                health: [0, 0]
        '304':
          description: The ring still has the ETag that If-None-Match names.
          headers:
            Trefoil-Coordinator: {$ref: '#/components/headers/Coordinator'}
            Trefoil-Epoch: {$ref: '#/components/headers/Epoch'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /v1/snapshots:
    post:
      operationId: takeSnapshot
      tags: [Cluster]
      summary: Take a snapshot of all keys
      description: |
        Keeps all keys as they are at one instant. Operations pause for about one round trip between nodes.
        The snapshot ends when nobody has read it for five minutes.
      responses:
        '200':
          description: The snapshot, which can be read at any node.
          headers:
            Trefoil-Coordinator: {$ref: '#/components/headers/Coordinator'}
            Trefoil-Epoch: {$ref: '#/components/headers/Epoch'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Snapshot'}
              example: {id: 5f1c9e0a77b3d2142a40000000000001, time: '2026-11-23T02:00:00.125Z'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/Overloaded'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /v1/snapshots/{id}:
    parameters:
      - name: id
        in: path
        required: true
        description: The snapshot's id.
        schema: {type: string}
        example: 5f1c9e0a77b3d2142a40000000000001
    get:
      operationId: readSnapshot
      tags: [Cluster]
      summary: Read a page of a snapshot
      description: |
        Records, ordered by partition and then by key. To get the next page, send the fields of `next`
        as parameters, until `next` is null.
      parameters:
        - name: prefix
          in: query
          description: Only the keys that begin with this text.
          schema: {type: string}
          x-sample: greetings/
        - name: from
          in: query
          description: The first partition. By default 0.
          schema: {type: integer, minimum: 0}
          x-sample: 0
        - name: after
          in: query
          description: The first partition is read after this key.
          schema: {type: string}
          x-sample: greetings/en
        - name: to
          in: query
          description: The number after the last partition. By default all partitions are read.
          schema: {type: integer, minimum: 0}
          x-sample: 64
      responses:
        '200':
          description: The page.
          headers:
            Trefoil-Coordinator: {$ref: '#/components/headers/Coordinator'}
            Trefoil-Epoch: {$ref: '#/components/headers/Epoch'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SnapshotPage'}
              example:
                records: [{key: greetings/en, version: 7.1.a.1, contentType: text/plain, value: hello}]
                next: {from: 17, after: greetings/en}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '410': {$ref: '#/components/responses/SnapshotGone'}
        '429': {$ref: '#/components/responses/Overloaded'}
        '503': {$ref: '#/components/responses/Unavailable'}
    delete:
      operationId: freeSnapshot
      tags: [Cluster]
      summary: Free a snapshot
      description: Lets the nodes give back the disk space of values that only the snapshot has.
      responses:
        '204':
          description: The snapshot is being freed, or does not exist.
          headers:
            Trefoil-Coordinator: {$ref: '#/components/headers/Coordinator'}
            Trefoil-Epoch: {$ref: '#/components/headers/Epoch'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/Overloaded'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /v1/cluster/stats:
    get:
      operationId: getStats
      tags: [Cluster]
      summary: Show the operations of the whole cluster
      description: Rates and latencies of the last five minutes, from the reports of all members.
      responses:
        '200':
          description: The statistics.
          headers:
            Trefoil-Coordinator: {$ref: '#/components/headers/Coordinator'}
            Trefoil-Epoch: {$ref: '#/components/headers/Epoch'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Stats'}
              example:
                intervalSeconds: 2
                samples:
                  - {time: 1795399200000, reads: 812.5, writes: 96.0, failures: 0.0, p50Ms: 0.724, p99Ms: 4.096}
                missing: []
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /v1/cluster/traffic:
    get:
      operationId: getTraffic
      tags: [Cluster]
      summary: Show the busiest keys and clients, and slow and refused requests
      description: |
        The last minute at all members and over both protocols, estimated from samples. A key is named only to
        those who may read it. With tokens, clients are named only to operators.
      responses:
        '200':
          description: The traffic.
          headers:
            Trefoil-Coordinator: {$ref: '#/components/headers/Coordinator'}
            Trefoil-Epoch: {$ref: '#/components/headers/Epoch'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Traffic'}
              example:
                seconds: 57.5
                total: {name: null, requests: 52000, bytes: 5200000, seconds: 310.5}
                keys:
                  - {name: stock/tea, requests: 31000, bytes: 3100000, seconds: 270.25}
                clients:
                  - {name: shop at 10.0.0.7, requests: 52000, bytes: 5200000, seconds: 310.5}
                slow: []
                refused:
                  - time: '2026-11-23T02:00:00.250Z'
                    node: node-2
                    client: shop at 10.0.0.7
                    request: POST /v1/kv:transaction
                    key: orders/17
                    cause: A transaction may use 1,000 keys, read 4 MiB of values and write 1 MiB.
                    seconds: null
                    count: 12
                missing: []
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /v1/cluster/timeline:
    get:
      operationId: getTimeline
      tags: [Cluster]
      summary: List recent events and admin commands
      description: Up to 1,000 that the answering node knows of, those of other members included.
      parameters:
        - name: after
          in: query
          description: The number `last` of an earlier answer of this node, to get only what is new.
          example: 0
          schema: {type: integer, format: int64, minimum: 0}
      responses:
        '200':
          description: The timeline.
          headers:
            Trefoil-Coordinator: {$ref: '#/components/headers/Coordinator'}
            Trefoil-Epoch: {$ref: '#/components/headers/Epoch'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Timeline'}
              example:
                events:
                  - id: 1795399100000007
                    time: '2026-11-23T02:00:00.250Z'
                    kind: admin-command
                    level: info
                    message: The command to decommission node-4 was accepted.
                    node: node-2
                    member: node-4
                    command: decommission
                    by: ann
                    outcome: done
                    address: null
                    prefix: null
                last: 1795399100000007
                since: '2026-11-23T01:58:20Z'
                missing: []
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /v1/cluster/events:
    get:
      operationId: getEvents
      tags: [Cluster]
      summary: Follow events
      description: |
        Server-sent events, sent when the answering node learns of them, until the client disconnects or
        the process stops. Each has a kind (`event`) and JSON (`data`) with the time, the name of the
        sending node, and fields that depend on the kind; docs/reference/http.md lists them. A client that is too
        slow gets the event `lost` with the number of skipped events. A comment every ten seconds shows
        that the connection is alive.
      responses:
        '200':
          description: The events.
          headers:
            Trefoil-Coordinator: {$ref: '#/components/headers/Coordinator'}
            Trefoil-Epoch: {$ref: '#/components/headers/Epoch'}
          content:
            text/event-stream:
              schema: {type: string}
              example: |
                event:member
                data:{"at":"2026-11-23T02:00:00Z","node":"node-1","name":"node-3","state":"dead"}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '429': {$ref: '#/components/responses/Overloaded'}
  /v1/cluster:preview:
    post:
      operationId: previewChange
      tags: [Cluster]
      summary: Show how much data would move if a node joined or left
      description: |
        The body has either `join` or `leave`. Nothing is changed. The answer is computed from the cluster
        map; `bytes` is an estimate from the mean size of a replica.
      requestBody: {$ref: '#/components/requestBodies/Change'}
      responses:
        '200':
          description: What the change would move.
          headers:
            Trefoil-Coordinator: {$ref: '#/components/headers/Coordinator'}
            Trefoil-Epoch: {$ref: '#/components/headers/Epoch'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Preview'}
              example:
                epoch: 4
                partitions: 3071
                newReplicas: 3071
                total: 12288
                bytes: 19200000
                keys: 47000
                moves:
                  - {partition: 0, from: [node-1], to: [node-4]}
                peakToMean: {before: 1.0, after: 1.0146}
                members:
                  - {name: node-1, before: 4096, after: 3051}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NoSuchMember'}
        '409': {$ref: '#/components/responses/MemberNeeded'}
        '429': {$ref: '#/components/responses/Overloaded'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /v1/cluster/members/{name}:decommission:
    parameters:
      - $ref: '#/components/parameters/Name'
      - $ref: '#/components/parameters/Wait'
    post:
      operationId: decommission
      tags: [Cluster]
      summary: Remove a member
      description: |
        The member's data moves to other members. The member works until it holds no more data; then it
        can be stopped permanently. Any node accepts the request. GET /v1/cluster shows the progress: the
        member's `replicas` go down to 0.
      responses:
        '202': {$ref: '#/components/responses/CommandAccepted'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NoSuchMember'}
        '409': {$ref: '#/components/responses/MemberNeeded'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '520': {$ref: '#/components/responses/StewardSilent'}
  /v1/cluster/members/{name}:recommission:
    parameters:
      - $ref: '#/components/parameters/Name'
      - $ref: '#/components/parameters/Wait'
    post:
      operationId: recommission
      tags: [Cluster]
      summary: Cancel a decommission, or bring back a node that has left
      description: The member gets its share of the ring back.
      responses:
        '202': {$ref: '#/components/responses/CommandAccepted'}
        '200':
          description: The node has left the cluster map, and joins as soon as it runs.
          content:
            application/json:
              schema:
                type: object
                required: [name, replicas]
                properties:
                  name: {type: string, description: The operator's name for it.}
                  replicas: {type: integer, description: Always 0.}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NoSuchMember'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '520': {$ref: '#/components/responses/StewardSilent'}
  /v1/cluster/members/{name}:give-up:
    parameters:
      - $ref: '#/components/parameters/Name'
      - $ref: '#/components/parameters/Wait'
    post:
      operationId: giveUp
      tags: [Cluster]
      summary: Go on without a lost member
      description: |
        For a dead member whose disk is lost. Partitions that wait for it go on with the replicas that are
        left. Writes that only lost disks had are gone. Refused if the member is not dead.
        It may only be cut off, so first ask the other nodes, and stop it for good.
      responses:
        '204':
          description: Nothing waits for the member any more.
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NoSuchMember'}
        '409': {$ref: '#/components/responses/MemberNeeded'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '520': {$ref: '#/components/responses/StewardSilent'}
  /v1/cluster/members/{name}:prepare-stop:
    parameters:
      - $ref: '#/components/parameters/Name'
      - $ref: '#/components/parameters/Wait'
    post:
      operationId: prepareStop
      tags: [Cluster]
      summary: Wait until a member can be stopped
      description: |
        Answers when every partition has a quorum of complete replicas without the member, and the council
        has a majority. The member must not be needed for writes because another disk is full. The stop is
        then reserved for 30 s, or until the member is back: during this time no second needed member may
        stop. This request does not stop the member; send SIGTERM for that.
      parameters:
        - name: dry-run
          in: query
          description: Answers at once whether a stop would be safe now, and reserves nothing.
          schema: {type: boolean}
          x-sample: true
      responses:
        '204':
          description: The member can be stopped now.
          headers:
            Trefoil-Coordinator: {$ref: '#/components/headers/Coordinator'}
            Trefoil-Epoch: {$ref: '#/components/headers/Epoch'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NoSuchMember'}
        '503': {$ref: '#/components/responses/NotSafeToStop'}
        '520': {$ref: '#/components/responses/OutcomeUnknown'}
  /v1/cluster/replication:
    post:
      operationId: setReplication
      tags: [Cluster]
      summary: Change the replication factor
      description: |
        With 3 replicas of each key any one node may fail, with 5 any two. Clients are served while replicas
        are made or erased. That is finished when the cluster is stable.
      requestBody: {$ref: '#/components/requestBodies/Replication'}
      responses:
        '204':
          description: The cluster map has the number.
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/ReplicationRefused'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '520': {$ref: '#/components/responses/StewardSilent'}
  /v1/cluster/open:
    post:
      operationId: openCluster
      tags: [Cluster]
      summary: Let a cluster that waits for its restore serve clients
      description: |
        A cluster that was founded with `trefoil.cluster.await-restore` answers requests for keys with 503, until it is
        opened. Only operators who send the header `Trefoil-Restore: true` are served. An open cluster answers that header
        with 409 and the problem `urn:trefoil:problem:already-open`: "The cluster does not wait for a restore".
      requestBody: {$ref: '#/components/requestBodies/Opening'}
      responses:
        '204':
          description: The cluster is open.
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/OpenRefused'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '520': {$ref: '#/components/responses/StewardSilent'}
  /v1/cluster/last-backup:
    post:
      operationId: recordBackup
      tags: [Cluster]
      summary: Record that a backup has finished
      description: |
        `trefoil backup` sends this when it has saved all keys. The cluster's time becomes `lastBackup` of the cluster, and
        the metric `trefoil_last_backup_seconds`. It needs the role `backup`.
      responses:
        '204':
          description: It is recorded.
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/Overloaded'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '507': {$ref: '#/components/responses/DiskFull'}
        '520': {$ref: '#/components/responses/OutcomeUnknown'}
  /v1/cluster/council:force:
    post:
      operationId: forceCouncil
      tags: [Cluster]
      summary: Continue without the council's majority
      description: |
        The last resort when a majority of the council is permanently lost. Map changes that only the lost
        members had accepted are lost, and so are writes that only they had. The request is refused
        while that majority answers, and unless it names all lost members of the council. It waits until
        they have been silent for 10 s. The asked node may be the one that is cut off, so first ask the other
        nodes, and stop the named ones for good. Do this once, at one node that reaches all remaining
        members. Every node logs, announces and counts it, and the cluster map records it.
      requestBody: {$ref: '#/components/requestBodies/GiveUp'}
      responses:
        '200':
          description: The cluster, with its new council.
          headers:
            Trefoil-Coordinator: {$ref: '#/components/headers/Coordinator'}
            Trefoil-Epoch: {$ref: '#/components/headers/Epoch'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Cluster'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NoSuchMember'}
        '409': {$ref: '#/components/responses/CouncilNotLost'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '520': {$ref: '#/components/responses/OutcomeUnknown'}
  /v1/cluster/keys/{key}:
    parameters:
      - $ref: '#/components/parameters/Key'
    get:
      operationId: explainKey
      tags: [Cluster]
      summary: Show which nodes store a key
      description: |
        The key's position on the ring, and what each of its replicas holds now. The key does not need to
        have a value. The key can be given as `?key=`, as under /v1/kv.
      responses:
        '200':
          description: The position of the key, and its replicas.
          headers:
            Trefoil-Coordinator: {$ref: '#/components/headers/Coordinator'}
            Trefoil-Epoch: {$ref: '#/components/headers/Epoch'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/KeyPlace'}
              example:
                key: greetings/en
                ringPosition: c2c3d0b1f5a86e97
                partition: 3116
                epoch: 1
                replicas:
                  - id: 5f1c9e0a77b3d214
                    name: node-1
                    alive: true
                    answered: true
                    accepted: 1/1795375800123.0/5f1c9e0a77b3d214/1000000000003
                    version: 1.1a204bc9f3b0000.5f1c9e0a77b3d214.1000000000003.1
                    complete: true
                    deleted: false
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '429': {$ref: '#/components/responses/Overloaded'}
        '503': {$ref: '#/components/responses/Unavailable'}
security:
  - {}
  - token: []
components:
  securitySchemes:
    token:
      type: http
      scheme: bearer
      description: >-
        Needed if the node has a token file (trefoil.security.tokens). Without a valid token every request gets 401
        `unauthenticated`; one that the token does not allow gets 403 `forbidden`.
  parameters:
    Name:
      name: name
      in: path
      required: true
      description: The operator's name for the member.
      schema: {type: string}
      example: node-2
    Wait:
      name: timeout
      in: query
      description: How long to wait for the result; 1ms to 60s, default 8s. Only prepare-stop waits for more than 25s.
      schema: {type: string}
      x-sample: 30s
    Key:
      name: key
      in: path
      required: true
      description: |
        1 to 512 bytes of UTF-8: the rest of the path, percent-decoded once. Slashes are part of the key.
        Some keys do not fit into a path, because they have `.`, `..` or nothing between two slashes. Send
        such a key as the query parameter `key`, as in `/v1/kv?key=a//b`.
      schema: {type: string, minLength: 1}
      example: greetings/en
    KeyInQuery:
      name: key
      in: query
      required: true
      description: 1 to 512 bytes of UTF-8.
      schema: {type: string, minLength: 1}
      example: visits
    Consistency:
      name: consistency
      in: query
      description: |
        `one` reads the nearest replica, which may be stale; the answer is marked
        `Trefoil-Consistency: one`. The value is always from a write that took effect. If the replica
        does not know that, or has no value, the read needs a quorum. A 404 is never stale.
      schema: {type: string, enum: [linearizable, one], default: linearizable}
      x-sample: linearizable
    IfMatch:
      name: If-Match
      in: header
      description: '`*` for any value, or a list of at most 100 entity tags. One of them must be the current one.'
      schema: {type: string}
      x-sample: '"1.1a204bc9f3b0000.5f1c9e0a77b3d214.1000000000003.1"'
    IfNoneMatch:
      name: If-None-Match
      in: header
      description: Entity tags of values that the client already has, at most 100.
      schema: {type: string}
      x-sample: '"1.1a204bc9f3b0000.5f1c9e0a77b3d214.1000000000003.1"'
    IdempotencyKey:
      name: Idempotency-Key
      in: header
      description: |
        Writes of a key with the same idempotency key within a minute are the same operation. So a write
        with an unknown outcome can be sent again to any node, and is not done twice. A different
        request gets 422. Callers with different names do not share idempotency keys.
        A key of the form `trefoil-session:NAME:NUMBER` supersedes those with the same name and a lower number.
      schema: {type: string, minLength: 1, maxLength: 64}
      x-sample: 8e03978e-40d5-43e8-bc93-6894a57f9324
    Ack:
      name: Trefoil-Ack
      in: header
      description: |
        Which replicas must acknowledge a write before the answer. `quorum` waits for a majority. `all`
        waits for all replicas, for at least nine tenths of the timeout; then a majority is enough.
      schema: {type: string, enum: [quorum, all], default: quorum}
      x-sample: quorum
    TimeToLive:
      name: Trefoil-TTL
      in: header
      description: |
        How long the value lives: 100 ms to 365 days (`trefoil.limits.ttl`), as a whole number with ms, s,
        m, h or d. Then the key has no value. With `keep`, it expires when the old value would have.
      schema: {type: string, pattern: '^([0-9]{1,11}(ms|s|m|h|d)|keep)$'}
      x-sample: 30s
    Timeout:
      name: Trefoil-Timeout
      in: header
      description: The deadline for the answer; 1ms to 60s. Without it, 2s, and 8s for a batch or at an overloaded node.
      schema: {type: string, pattern: '^[0-9]{1,5}(ms|s)$'}
      x-sample: 500ms
  requestBodies:
    Batch:
      description: 1 to 1,000 operations (`trefoil.limits.batch-requests`), at most 8 MiB.
      required: true
      content:
        application/json:
          schema: {$ref: '#/components/schemas/Batch'}
          example:
            operations:
              - {method: PUT, key: greetings/fr, value: bonjour, contentType: text/plain, ttl: 1h}
              - {method: GET, key: greetings/fr}
        application/x-ndjson:
          schema: {type: string}
          example: |
            {"method":"PUT","key":"greetings/fr","value":"bonjour"}
            {"method":"GET","key":"greetings/fr"}
    Change:
      description: A node that joins, or a member that leaves.
      required: true
      content:
        application/json:
          schema: {$ref: '#/components/schemas/Change'}
          examples:
            join:
              value: {join: {name: node-4, weight: 1, zone: east}}
            leave:
              value: {leave: node-2}
    Replication:
      description: The number of replicas.
      required: true
      content:
        application/json:
          schema: {$ref: '#/components/schemas/Replication'}
          example: {replication: 5}
    Opening:
      description: The cluster that this one replaces, if there is one.
      required: true
      content:
        application/json:
          schema: {$ref: '#/components/schemas/Opening'}
          example: {replaces: 5f1c9e0a77b3d214}
    GiveUp:
      description: The names of all lost members of the council.
      required: true
      content:
        application/json:
          schema: {$ref: '#/components/schemas/GiveUp'}
          example: {giveUp: [node-2, node-3]}
    Value:
      description: The value, 0 bytes to 1 MiB, of any media type.
      content:
        text/plain:
          schema: {type: string}
          example: hello
        '*/*':
          schema: {$ref: '#/components/schemas/Value'}
          example: hello
  headers:
    Expires:
      description: When the value expires; absent if it does not.
      schema: {type: string, format: date-time}
      example: '2026-12-21T19:30:00.250Z'
    ETag:
      description: The version of the value. Each write makes a new one.
      schema: {type: string}
      example: '"1.1a204bc9f3b0000.5f1c9e0a77b3d214.1000000000003.1"'
    LastModified:
      description: When the value was written, by the clock of the coordinator.
      schema: {type: string}
      example: Sun, 22 Nov 2026 19:30:00 GMT
    Acknowledgements:
      description: How many replicas had acknowledged the write when it was answered.
      schema: {type: integer}
      example: 2
    FencingToken:
      description: A number that rises with each write of this key. It needs 64 bits.
      schema: {type: integer, format: int64}
      example: 117661336567152641
    Consistency:
      description: Marks an answer that may be stale.
      schema: {type: string, enum: [one]}
      example: one
    Coordinator:
      description: The name of the node that answered.
      schema: {type: string}
      example: node-1
    Epoch:
      description: The epoch of its cluster map, 0 while it has none.
      schema: {type: integer}
      example: 1
    RetryAfter:
      description: How many seconds to wait before the next try.
      schema: {type: integer}
      example: 1
  responses:
    NotModified:
      description: The value has a version that `If-None-Match` names.
      headers:
        ETag: {$ref: '#/components/headers/ETag'}
    BadRequest:
      description: The key, a header, the query or the body is wrong. The detail says what.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            bad-key:
              value:
                type: urn:trefoil:problem:bad-key
                title: The key is not valid
                status: 400
                detail: >-
                  The key is not valid: '%zz' is not a percent-escape; write a percent sign as %25.
                outcome: none
            bad-request:
              value:
                type: urn:trefoil:problem:bad-request
                title: The request is not valid
                status: 400
                detail: >-
                  The header Trefoil-Timeout is '2'; it must be 1ms to 60s, as a whole number with 'ms' or
                  's'.
                outcome: none
    NotFound:
      description: The key has no value.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example:
            type: urn:trefoil:problem:not-found
            title: The key has no value
            status: 404
            detail: The key has no value.
            outcome: refused
    SnapshotGone:
      description: The snapshot has ended. Take a new one, and read it from the beginning.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example:
            type: urn:trefoil:problem:snapshot-gone
            title: The snapshot no longer exists
            status: 410
            detail: >-
              The snapshot was freed or not read for five minutes, or a node that it needs has failed or restarted.
              Take a new one, and read it from the beginning.
            outcome: refused
    NotAcceptable:
      description: The header Accept excludes JSON.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example:
            type: urn:trefoil:problem:not-acceptable
            title: The header Accept excludes the answer's media type
            status: 406
            detail: The header Accept excludes the only media type that '/v1/cluster' has.
            outcome: none
    CommandAccepted:
      description: The cluster map was changed. The answer is the member's current state.
      headers:
        Trefoil-Coordinator: {$ref: '#/components/headers/Coordinator'}
        Trefoil-Epoch: {$ref: '#/components/headers/Epoch'}
      content:
        application/json:
          schema: {$ref: '#/components/schemas/Member'}
          example:
            name: node-2
            id: 5f1c9e0a77b3d214
            status: leaving
            state: alive
            http: 10.0.0.2:8080
            peer: 10.0.0.2:7400
            zone: ''
            machine: ''
            protocolVersion: 14
            replicas: 2457
            keys: 120000
            bytes: 25600000
            diskUsePercent: 41
            epoch: 7
            clockOffsetMs: null
            release: 0.1.0
            tokensFingerprint: 0
            load: null
    NoSuchMember:
      description: No member has this name.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example:
            type: urn:trefoil:problem:no-such-member
            title: No member has this name
            status: 404
            detail: >-
              No member is named 'node-9'.
            outcome: refused
    MemberNeeded:
      description: Too few members would be left.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example:
            type: urn:trefoil:problem:member-needed
            title: The cluster needs this member
            status: 409
            detail: >-
              Removing 'node-1' would leave 2 members, but the replication factor is 3.
            outcome: refused
    ReplicationRefused:
      description: There are too few members, or more than one is away.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example:
            type: urn:trefoil:problem:replication-refused
            title: The replication factor cannot change now
            status: 409
            detail: >-
              5 replicas need 5 active members, but the cluster has 4.
            outcome: refused
    OpenRefused:
      description: The cluster's version is too old, or the cluster would replace itself.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example:
            type: urn:trefoil:problem:open-refused
            title: The cluster cannot be opened like this
            status: 409
            detail: A cluster cannot replace itself.
            outcome: refused
    CouncilNotLost:
      description: The council still has its majority, or the names differ from the lost members.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example:
            type: urn:trefoil:problem:council-not-lost
            title: The council cannot be forced
            status: 409
            detail: >-
              The council still has its majority; lost members: 1 of 3.
            outcome: refused
    NotSafeToStop:
      description: The member could not be stopped safely before the timeout. The detail says why.
      headers:
        Retry-After: {$ref: '#/components/headers/RetryAfter'}
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example:
            type: urn:trefoil:problem:not-safe-to-stop
            title: The member cannot be stopped now
            status: 503
            detail: >-
              1365 partitions would be left without a quorum of complete replicas; node-3 is away.
            outcome: none
    StewardSilent:
      description: The steward did not answer in time. The change may still happen.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example:
            type: urn:trefoil:problem:steward-silent
            title: The steward did not answer
            status: 520
            detail: >-
              The steward did not answer in time, so the change may still happen.
            outcome: unknown
    PreconditionFailed:
      description: The condition does not hold. The header ETag names the current version, if any.
      headers:
        ETag: {$ref: '#/components/headers/ETag'}
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            precondition-failed:
              value:
                type: urn:trefoil:problem:precondition-failed
                title: The condition does not hold
                status: 412
                detail: The key has no value, but the condition requires one.
                outcome: refused
            out-of-bounds:
              value:
                type: urn:trefoil:problem:out-of-bounds
                title: The sum is outside min and max
                status: 412
                detail: The sum would be below min or above max. Nothing was changed.
                outcome: refused
    Unauthenticated:
      description: The node has a token file, and the request has no valid token. Nothing was done.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example:
            type: urn:trefoil:problem:unauthenticated
            title: The request has no valid token
            status: 401
            detail: "The request needs the header 'Authorization: Bearer TOKEN' with a valid token."
            outcome: none
    Forbidden:
      description: |
        The token does not have the role that the request needs, or a browser sent the request for a page of
        another site. Nothing was done.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            forbidden:
              value:
                type: urn:trefoil:problem:forbidden
                title: The token does not allow this
                status: 403
                detail: The token 'shop' does not have the role writer of 'k'.
                outcome: none
            cross-site:
              value:
                type: urn:trefoil:problem:cross-site
                title: Pages of other sites may not change anything
                status: 403
                detail: >-
                  The request comes from a page of another site. To allow sites, set quarkus.http.cors.enabled
                  and quarkus.http.cors.origins.
                outcome: none
    TooSlow:
      description: The value took too long to arrive. Nothing was changed.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example:
            type: urn:trefoil:problem:request-timeout
            title: The request did not arrive in time
            status: 408
            detail: The value did not arrive within 30 s; nothing was stored.
            outcome: none
    IdempotencyKeyReused:
      description: The Idempotency-Key was used for another request. Nothing was changed.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example:
            type: urn:trefoil:problem:idempotency-key-reused
            title: The Idempotency-Key belongs to another request
            status: 422
            detail: >-
              The Idempotency-Key was used for this key with another method, condition, value or time to
              live; give each request its own. Nothing was changed.
            outcome: refused
    TooLarge:
      description: The value is larger than the limit of the store. Nothing was changed.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example:
            type: urn:trefoil:problem:value-too-large
            title: The value is too large
            status: 413
            detail: The body has more than 1048576 bytes, which is the limit for this request.
            outcome: none
    DiskFull:
      description: |
        Too few of the key's live replicas have space. `missing` names those whose disk is full. Nothing was
        changed. Reads and deletes still work.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example:
            type: urn:trefoil:problem:disk-full
            title: Too few replicas have space for the value
            status: 507
            detail: >-
              Too few of the key's live replicas have space; reads and deletes still work.
            outcome: none
            missing: [node-2, node-3]
    Encoded:
      description: The body has a Content-Encoding, which would not be stored with the value.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example:
            type: urn:trefoil:problem:unsupported-media-type
            title: The form of the body is not supported
            status: 415
            detail: >-
              The Content-Encoding 'gzip' would not be stored with the value; send the bytes without it.
            outcome: none
    Overloaded:
      description: This node is overloaded, or the client asks too fast. Nothing was done.
      headers:
        Retry-After: {$ref: '#/components/headers/RetryAfter'}
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example:
            type: urn:trefoil:problem:overloaded
            title: This node has too many operations under way
            status: 429
            detail: This node is overloaded, and could not begin the operation in time. Nothing was done.
            outcome: none
    Unavailable:
      description: Nothing was done, and it is safe to repeat the request.
      headers:
        Retry-After: {$ref: '#/components/headers/RetryAfter'}
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            quorum-unavailable:
              value:
                type: urn:trefoil:problem:quorum-unavailable
                title: Too few replicas answered
                status: 503
                detail: 'Too few replicas are left: 2 cannot be reached. Nothing was done.'
                outcome: none
                missing: [node-2, node-3]
            snapshot-failed:
              value:
                type: urn:trefoil:problem:snapshot-failed
                title: The snapshot could not be taken
                status: 503
                detail: >-
                  Too few replicas paused together. Nodes may be slow or without a lease, replicas may be damaged,
                  or the cluster map has just changed. Try again.
                outcome: none
            timeout:
              value:
                type: urn:trefoil:problem:timeout
                title: The time for the request ended
                status: 503
                detail: >-
                  The time for the request (Trefoil-Timeout) ended. Enough replicas seem to be alive, but
                  they may be slow, have no lease, or have just failed. Nothing was done.
                outcome: none
            contended:
              value:
                type: urn:trefoil:problem:contended
                title: The replicas did not agree in time
                status: 503
                detail: Nodes disagree on who changes the key. Nothing was done.
                outcome: none
            not-ready:
              value:
                type: urn:trefoil:problem:not-ready
                title: This node is not ready
                status: 503
                detail: This node has no cluster map yet. Nothing was done.
                outcome: none
    OutcomeUnknown:
      description: The write may or may not have been done. Repeat it only with the same Idempotency-Key.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example:
            type: urn:trefoil:problem:outcome-unknown
            title: The outcome is unknown
            status: 520
            detail: >-
              Too few replicas are left: 2 cannot be reached. The write may or may not have been
              done.
            outcome: unknown
            missing: [node-2, node-3]
  schemas:
    Value:
      description: Any bytes, at most 1 MiB.
      type: string
      format: binary
    Problem:
      description: What went wrong (RFC 9457).
      type: object
      required: [type, title, status, detail, outcome]
      properties:
        type:
          description: '`urn:trefoil:problem:` and the name.'
          type: string
        title:
          description: What went wrong, the same for every problem of that name.
          type: string
        status:
          description: The HTTP status.
          type: integer
        detail:
          description: What went wrong in this case.
          type: string
        outcome:
          description: |
            The outcome of the operation: refused (a condition did not hold), none (nothing was done; safe
            to repeat), or unknown.
          type: string
          enum: [refused, none, unknown]
        missing:
          description: The names of the replicas that cannot be reached, or have no space.
          type: array
          items: {type: string}
        version:
          description: The current version of the key's value, as in its ETag.
          type: string
        failed:
          description: The operations that made a transaction fail, each with its own problem.
          type: array
          items: {$ref: '#/components/schemas/FailedOperation'}
    FailedOperation:
      description: An operation of a transaction, and why it failed.
      type: object
      required: [index, key, type, title, status, detail, outcome]
      properties:
        index: {type: integer, description: 'Its position in the request, from 0.'}
        key: {type: string, description: Its key.}
        type: {type: string, description: As in a problem.}
        title: {type: string, description: As in a problem.}
        status: {type: integer, description: The status that it would have as a request of its own.}
        detail: {type: string, description: As in a problem.}
        outcome: {type: string, description: As in a problem.}
        version: {type: string, description: The version that the operation found.}
    KeyPage:
      description: One page of keys, or their number.
      type: object
      required: [keys, next]
      properties:
        keys:
          description: In the order of their bytes; empty with `count`.
          type: array
          items: {$ref: '#/components/schemas/ListedKey'}
        prefixes:
          description: With `delimiter`, the folders in which some key has a value, in the order of their bytes.
          type: array
          items: {type: string}
        count: {type: integer, format: int64, description: 'With `count`, the number of keys and folders.'}
        bytes:
          description: With `count`, the size of the keys and their values in one replica, without the contents of folders.
          type: integer
          format: int64
        next:
          description: What to send as `after` for the next page; null if there is none.
          type: [string, 'null']
        unavailable: {$ref: '#/components/schemas/UnavailableKeys'}
    UnavailableKeys:
      description: What a partial list or count lacks; absent if it is complete.
      type: object
      required: [partitions, of, missing]
      properties:
        partitions: {type: integer, description: How many partitions are left out with all their keys.}
        of: {type: integer, description: How many partitions there are.}
        missing:
          description: The names of their replicas that cannot be reached.
          type: array
          items: {type: string}
    KeyChanges:
      description: The next changes of watched keys.
      type: object
      required: [resumed, changes, position]
      properties:
        resumed: {type: boolean, description: Whether no change was missed since the position.}
        changes:
          description: Those of one key are in order.
          type: array
          items: {$ref: '#/components/schemas/KeyChange'}
        position: {type: string, description: What to send as `since` next.}
    KeyChange:
      description: What became of a key.
      type: object
      required: [event, key, version]
      properties:
        event: {type: string, enum: [put, delete, expire], description: What happened.}
        key: {type: string, description: The key.}
        version: {type: string, description: 'The version that was written, or that expired.'}
        expires: {type: string, format: date-time, description: When the new value expires; absent if never.}
        value: {type: string, description: 'The value, if it was asked for and is text.'}
        base64: {type: string, description: 'The value, if it was asked for and is not text.'}
        contentType: {type: string, description: 'The media type of the value, if that was asked for.'}
    ListedKey:
      description: A key that has a value.
      type: object
      required: [key, version, size, contentType]
      properties:
        key: {type: string, description: The key.}
        version: {type: string, description: 'The version of its value, as in an ETag.'}
        size: {type: integer, description: The length of the value in bytes.}
        expires: {type: string, format: date-time, description: When the value expires; absent if never.}
        value: {type: string, description: 'The value, if it was asked for and is text.'}
        base64: {type: string, description: 'The value, if it was asked for and is not text.'}
        contentType: {type: string, description: The media type of the value.}
    Batch:
      description: Independent operations.
      type: object
      required: [operations]
      properties:
        operations:
          type: array
          minItems: 1
          items: {$ref: '#/components/schemas/BatchOperation'}
    BatchOperation:
      description: One operation. It means the same as a request of its own.
      type: object
      required: [method, key]
      properties:
        method: {type: string, enum: [GET, POST, PUT, DELETE], description: What to do.}
        key: {type: string, description: The key.}
        value: {type: string, description: 'The new value, as text.'}
        base64: {type: string, description: 'The new value, as base64, in place of `value`.'}
        contentType: {type: string, description: The media type of the value.}
        ttl: {type: string, description: 'How long the value lives, as in `Trefoil-TTL`; `keep` only in a transaction.'}
        timeLeft:
          type: string
          description: For a PUT that restores a saved value, in place of `ttl`. It may be above `trefoil.limits.ttl`.
        add: {type: integer, format: int64, description: 'With POST, the number to add.'}
        min: {type: integer, format: int64, description: 'With `add`, the lowest sum that is allowed.'}
        max: {type: integer, format: int64, description: 'With `add`, the highest sum that is allowed.'}
        expire: {type: string, description: 'With POST, the new time to live, or `never`.'}
        ifMatch: {type: string, description: '`*`, or the version or ETag that the key must have, or a list of at most 10 ETags. In a check, the tag `"claim=X"` matches any value whose media type ends with `; claim=X`.'}
        ifNoneMatch: {type: string, enum: ['*'], description: The key must have no value.}
        idempotencyKey: {type: string, description: 'As the header `Idempotency-Key`.'}
    BatchOutcomes:
      description: One outcome for each operation, in the same order unless the batch is unordered.
      type: object
      required: [outcomes]
      properties:
        outcomes:
          type: array
          items: {$ref: '#/components/schemas/BatchOutcome'}
    BatchOutcome:
      description: The result of an operation. With a status of 400 or more, it is a Problem.
      type: object
      required: [status]
      properties:
        index: {type: integer, description: 'In an unordered batch, the place of the operation, from 0.'}
        status: {type: integer, description: The HTTP status that a request of its own would have had.}
        type: {type: string, description: As in a Problem.}
        title: {type: string, description: As in a Problem.}
        detail: {type: string, description: As in a Problem.}
        outcome: {type: string, enum: [refused, none, unknown], description: As in a Problem.}
        missing: {type: array, items: {type: string}, description: As in a Problem.}
        version: {type: string, description: The version that was written or read.}
        acknowledgements: {type: integer, description: How many replicas had acknowledged a write.}
        fencingToken: {type: string, description: 'In an unordered batch, as the header `Trefoil-Fencing-Token`.'}
        location: {type: string, description: 'In an unordered batch, as the header `Location`.'}
        modified: {type: string, format: date-time, description: 'In an unordered batch, as the header `Last-Modified`.'}
        expires: {type: string, format: date-time, description: When a value that was read expires.}
        value: {type: string, description: 'The value that was read, if it is text; or the sum of an addition.'}
        base64: {type: string, description: 'The value that was read, if it is not text.'}
        contentType: {type: string, description: The media type of the value.}
    Cluster:
      description: The cluster as one node sees it.
      type: object
      required: [summary, name, id, epoch, version, versionHeldBy, state, replaces, stable, council, steward,
        replication, outage, waitingFor, forcedEpoch, secondsSinceForced, damaged, damagedAt, setAsideAt, outdated, awaited, silent, starting, far,
        blocked, cloned, informed, soleSeed, decommissioned, lastBackup, busiest, partitions, members, activities]
      properties:
        summary:
          description: The state in words, for people. The texts may change; the levels do not.
          type: object
          required: [level, message, reason, advice, problems]
          properties:
            level:
              description: |
                `critical` if keys are unavailable, a disk is full, or half of the requests are refused or fail.
                `warning` if anything else is amiss. A normal join is `ok`.
              type: string
              enum: [ok, warning, critical]
            message: {type: string, description: 'The state, and what it means for the keys.'}
            reason: {type: [string, 'null'], description: Why it is so; null if the cluster is stable and all is well.}
            advice: {type: [string, 'null'], description: What to do; null if the reason is null.}
            problems:
              description: Every current problem, the worst first. The fields above repeat the first one.
              type: array
              items: {$ref: '#/components/schemas/Finding'}
        name: {type: string, description: The cluster's name.}
        id: {type: [string, 'null'], description: Its id; null while no map is known.}
        epoch: {type: integer, format: int64, description: The number of the cluster map; 0 while none is known.}
        version: {type: integer, description: The version of the protocol between the nodes; 0 while no map is known.}
        versionHeldBy:
          description: |
            Names of the members that keep the version from rising. They run an earlier release, have the setting
            `trefoil.cluster.max-version`, or are away.
          type: array
          items: {type: string}
        state:
          description: |
            `closed` while the cluster waits for its restore, and `opened` afterwards; `never-closed` if it was founded
            open; null while no map is known.
          type: [string, 'null']
        replaces: {type: [string, 'null'], description: The id of the cluster whose clients move to this one.}
        stable: {type: boolean, description: 'Every partition is fully replicated, and no node has a surplus replica.'}
        council:
          description: Ids of the members that decide on changes of the cluster map.
          type: array
          items: {type: string}
        steward: {type: [string, 'null'], description: Id of the member that proposes changes.}
        replication: {type: integer, description: How many replicas each key should have; 0 while no map is known.}
        outage:
          description: The keys that wait for members that are away; null if none waits.
          type: [object, 'null']
          required: [share, secondsLeft, emptied, commands, message]
          properties:
            share: {type: number, description: 'Their part of all keys, up to 1.'}
            secondsLeft:
              description: About how long until they go on without these members; null if they never do.
              type: [integer, 'null']
            emptied:
              description: Names of those members under which a node runs without their data.
              type: array
              items: {type: string}
            commands: {type: array, items: {type: string}, description: 'What ends the wait now, at the price of data. First ask the other nodes, and stop the named ones for good.'}
            message: {type: string, description: 'What waits and for how long, and what can be lost.'}
        waitingFor:
          description: Names of the members that unavailable partitions wait for.
          type: array
          items: {type: string}
        forcedEpoch:
          description: The epoch in which an operator last forced the council; 0 for never.
          type: integer
          format: int64
        secondsSinceForced:
          description: How long ago the answering node saw a partition continue without its majority; null if not since its start.
          type: [integer, 'null']
          format: int64
        damaged:
          description: |
            Partitions of which the answering node's replica is damaged. It does not serve them.
          type: array
          items: {type: integer}
        damagedAt:
          description: Names of the members that have reported damaged replicas.
          type: array
          items: {type: string}
        setAsideAt:
          description: Names of the members that have reported a store that they keep aside. `trefoil recovery dump` reads it.
          type: array
          items: {type: string}
        informed:
          description: False while the answering node has just started, and cannot judge the cluster. It reports no outage and no sizes then.
          type: boolean
        soleSeed: {type: boolean, description: Whether the answering node has only one seed.}
        decommissioned:
          description: Names of the nodes that have left the map after a decommission. They stay out until they are recommissioned.
          type: array
          items: {type: string}
        lastBackup:
          description: The last backup of all keys; null while the answering node could not read it.
          type: [object, 'null']
          required: [finished, secondsAgo]
          properties:
            finished: {type: [string, 'null'], format: date-time, description: When it finished; null if there was none.}
            secondsAgo: {type: [integer, 'null'], format: int64, description: How long ago that was.}
        busiest:
          description: The shares, from 0 to 1, of the time of all requests in the last minute.
          type: object
          required: [keyShare, clientShare]
          properties:
            keyShare: {type: number, description: That of the busiest key.}
            clientShare: {type: number, description: That of the busiest client.}
        outdated:
          description: |
            Names of the members that came back with an earlier copy of their disk. They serve no data,
            and start with an empty disk as soon as the others can do without them.
          type: array
          items: {type: string}
        awaited:
          description: |
            Names of the members that partitions went on without when most of their replicas were
            away. What only the disks of these members hold is brought in when they return.
          type: array
          items: {type: string}
        silent:
          description: Names of the live members that were asked for their load, and have not answered in time.
          type: array
          items: {type: string}
        starting:
          description: Names of the live members that have just started, and are not ready yet.
          type: array
          items: {type: string}
        far:
          description: Names of the live members that get less work because they are behind a slow link.
          type: array
          items: {type: string}
        blocked:
          description: The paths between live members that do not work, as their senders have reported.
          type: array
          items:
            type: object
            required: [from, to, protocol]
            properties:
              from: {type: string, description: The name of the sender.}
              to:
                description: The names of the members that its packets do not reach.
                type: array
                items: {type: string}
              protocol:
                description: |
                  `tcp` if these members answer datagrams, but large packets do not reach them. `udp`
                  if they answer no datagram of the sender.
                type: string
                enum: [tcp, udp]
        cloned:
          description: Whether the answering process was refused as a clone. The other fields are outdated then.
          type: boolean
        partitions:
          description: How many partitions are in each state.
          type: object
          required: [total, fullyReplicated, unverified, moving, underReplicated, unavailable, forced]
          properties:
            total: {type: integer, description: All partitions.}
            fullyReplicated: {type: integer, description: 'All replicas are complete and equal.'}
            unverified: {type: integer, description: 'Nothing is missing, but not all is compared.'}
            moving: {type: integer, description: Their replicas are being replaced.}
            underReplicated: {type: integer, description: 'A replica is missing or incomplete.'}
            unavailable: {type: integer, description: A majority of the replicas is missing.}
            forced: {type: integer, description: Have ever continued without their majority.}
        members:
          description: The members in the map, and the live nodes outside it, ordered by id.
          type: array
          items: {$ref: '#/components/schemas/Member'}
        activities:
          description: What is under way.
          type: array
          items: {$ref: '#/components/schemas/Activity'}
    Finding:
      description: One problem of the cluster, in words.
      type: object
      required: [level, message, reason, advice]
      properties:
        level: {type: string, enum: [warning, critical], description: As in the summary.}
        message: {type: string, description: 'The state, and what it means for the keys.'}
        reason: {type: string, description: Why it is so.}
        advice: {type: string, description: What to do.}
    Activity:
      description: Something that is under way, as the answering node has followed it.
      type: object
      required: [kind, message, member, done, total, unit, secondsLeft, obstacle]
      properties:
        kind: {type: string, description: 'join, copying, decommission, eviction or recovery.'}
        message: {type: string, description: The same for people.}
        member: {type: [string, 'null'], description: The name of the member that it is about.}
        done: {type: integer, format: int64, description: How much is done.}
        total: {type: integer, format: int64, description: How much there is in all. It may grow.}
        unit: {type: string, description: partitions or seconds.}
        secondsLeft: {type: [integer, 'null'], format: int64, description: An estimate; null while there is none.}
        obstacle: {type: [string, 'null'], description: 'Why a join does not advance; null while it does, and for other kinds.'}
    Stats:
      description: The operations of the whole cluster.
      type: object
      required: [intervalSeconds, samples, missing]
      properties:
        intervalSeconds: {type: integer, description: The time between two samples.}
        samples:
          description: The oldest first.
          type: array
          items: {$ref: '#/components/schemas/Sample'}
        missing:
          description: Names of the members whose latest operations are not counted.
          type: array
          items: {type: string}
    Sample:
      description: The operations that ended in one interval.
      type: object
      required: [time, reads, writes, failures, p50Ms, p99Ms]
      properties:
        time: {type: integer, format: int64, description: 'Its end, in milliseconds since 1970.'}
        reads: {type: number, description: Reads per second.}
        writes: {type: number, description: Writes per second.}
        failures: {type: number, description: 'Those of them that were not done, or have an unknown outcome.'}
        p50Ms: {type: [number, 'null'], description: The median time of an operation; null without any.}
        p99Ms: {type: [number, 'null'], description: The 99th percentile; null without operations.}
    Traffic:
      description: What the clients of the whole cluster ask for.
      type: object
      required: [seconds, total, keys, clients, slow, refused, missing]
      properties:
        seconds: {type: number, description: The length of the time that the amounts are about; 60 at most.}
        total: {$ref: '#/components/schemas/TrafficLoad'}
        keys:
          description: The ten busiest keys by each measure, with most time first.
          type: array
          items: {$ref: '#/components/schemas/TrafficLoad'}
        clients:
          description: The same for the clients.
          type: array
          items: {$ref: '#/components/schemas/TrafficLoad'}
        slow:
          description: The latest requests that took 250 ms or more, the newest first.
          type: array
          items: {$ref: '#/components/schemas/TrafficLine'}
        refused:
          description: The latest requests that were refused for a limit, the newest first.
          type: array
          items: {$ref: '#/components/schemas/TrafficLine'}
        missing:
          description: Names of the members whose traffic is not included.
          type: array
          items: {type: string}
    TrafficLoad:
      description: The load of one key, of one client, or of all requests.
      type: object
      required: [name, requests, bytes, seconds]
      properties:
        name: {type: [string, 'null'], description: 'The key or the client; null if it is hidden, and in the total.'}
        requests: {type: integer, format: int64, description: 'Each operation of a batch counts, and each Redis command.'}
        bytes: {type: integer, format: int64, description: Of the values in requests and answers.}
        seconds: {type: number, description: The sum of the times from request to answer.}
    TrafficLine:
      description: A request that was slow or refused.
      type: object
      required: [time, node, client, request, key, cause, seconds, count]
      properties:
        time: {type: string, format: date-time, description: When it ended.}
        node: {type: string, description: The name of the member that got it.}
        client: {type: [string, 'null'], description: The token's name and the address; null if they are hidden.}
        request: {type: string, description: What was asked for.}
        key: {type: [string, 'null'], description: 'Its first key or its prefix; null if it has none, or was refused unread.'}
        cause: {type: string, description: 'Why, for people.'}
        seconds: {type: [number, 'null'], description: How long it took; null for a refusal.}
        count: {type: integer, format: int64, description: How many similar requests this one is the latest of.}
    Timeline:
      description: What has happened lately.
      type: object
      required: [events, last, missing, since]
      properties:
        events:
          description: The oldest first.
          type: array
          items: {$ref: '#/components/schemas/TimelineEvent'}
        since: {type: string, format: date-time, description: When the answering node started. Earlier events may be missing.}
        last: {type: integer, format: int64, description: The value of `after` for the next request.}
        missing:
          description: Names of the members whose latest events are not known.
          type: array
          items: {type: string}
    TimelineEvent:
      description: One event, or one admin command.
      type: object
      required: [id, time, kind, level, message, node, member, command, by, outcome, address, prefix]
      properties:
        id: {type: integer, format: int64, description: Rises in the order in which this node learned of them.}
        time: {type: string, format: date-time, description: When it happened.}
        kind: {type: string, description: 'What happened, such as member, stability, copied or admin-command.'}
        level: {type: string, enum: [info, warning, error], description: How much it matters.}
        message: {type: string, description: The same for people. The texts may change.}
        node: {type: string, description: The name of the node that noted it.}
        member: {type: [string, 'null'], description: The name of the member that it is about.}
        command: {type: [string, 'null'], description: 'The name of an admin command or a bulk operation, such as decommission.'}
        by: {type: [string, 'null'], description: 'Who gave the admin command or began the bulk operation. With tokens, only operators are told.'}
        outcome: {type: [string, 'null'], description: 'How the admin command ended: done, refused or unknown.'}
        address: {type: [string, 'null'], description: Where the client of a bulk operation is. It is hidden like `by`.}
        prefix: {type: [string, 'null'], description: 'The prefix of a bulk operation, for those who may read it.'}
    Member:
      description: One node.
      type: object
      required: [name, id, status, state, http, peer, zone, machine, protocolVersion, replicas, keys, bytes,
        diskUsePercent, epoch, clockOffsetMs, release, tokensFingerprint, load]
      properties:
        name: {type: string, description: The operator's name for it.}
        id: {type: string, description: 'Its identity, which dies with its data directory.'}
        status:
          description: |
            Its status in the cluster map. active: it has its share of the ring. leaving: it is being
            decommissioned. evicted: it was replaced, or dead for so long that other members took its share.
            lost: it is evicted, and an operator has given its disk up. null: it is not in the map.
          type: [string, 'null']
          enum: [active, leaving, evicted, lost, null]
        state:
          description: Its state according to membership.
          type: string
          enum: [alive, restarting, suspect, dead, left, unknown]
        http: {type: string, description: 'Its address for clients, with https:// if only for TLS; empty if not known.'}
        peer: {type: string, description: Its address for other nodes.}
        zone: {type: string, description: Its failure domain; empty if none was named.}
        machine: {type: string, description: The computer that it runs on; empty if none was named.}
        protocolVersion: {type: integer, description: The newest cluster version that it allows; 0 if unknown.}
        replicas: {type: integer, description: 'Partitions that need a replica on it.'}
        keys:
          description: About how many keys with a value it stores; null if not known.
          type: [integer, 'null']
          format: int64
        bytes:
          description: About how many bytes these keys and their values have; null if not known.
          type: [integer, 'null']
          format: int64
        diskUsePercent:
          description: |
            How full its disk is, without the reserve. At 100 it takes no new values. Null if not known.
          type: [integer, 'null']
        epoch: {type: integer, format: int64, description: The last known epoch of its cluster map.}
        release: {type: [string, 'null'], description: The release of its program; null if not known.}
        clockOffsetMs:
          description: |
            Its clock minus the time of most of its peers, in milliseconds; null if it has not
            reported it in the last minute.
          type: [integer, 'null']
          format: int64
        tokensFingerprint:
          description: That of its token file; 0 without one; null if it has not reported it lately.
          type: [integer, 'null']
        load:
          description: |
            The requests that entered at this member in the last few seconds, and what its process uses.
            Null if it has not reported them lately.
          type: [object, 'null']
          required: [seconds, served, refused, failed, cpuCores, cpuLimitCores, memoryBytes, memoryLimitBytes]
          properties:
            seconds: {type: number, description: The length of the time that the counts and the CPU use are about.}
            served:
              description: Operations with a definite answer, also "not found" or a condition that did not hold.
              type: integer
              format: int64
            refused:
              description: Operations and whole requests that were refused for lack of capacity or memory.
              type: integer
              format: int64
            failed:
              description: Other operations that were not done, or have an unknown outcome.
              type: integer
              format: int64
            cpuCores: {type: number, description: 'Its average CPU use, in processors.'}
            cpuLimitCores: {type: number, description: 'What it may use: its CPU quota, or its processors.'}
            memoryBytes:
              description: Its resident memory; null on other systems than Linux.
              type: [integer, 'null']
              format: int64
            memoryLimitBytes:
              description: The total of its memory plan, by default the limit of its container.
              type: integer
              format: int64
    KeyPlace:
      description: The position of a key, and what its replicas hold.
      type: object
      required: [key, ringPosition, partition, epoch, replicas]
      properties:
        key: {type: string, description: The key.}
        ringPosition: {type: string, description: 'Its position on the ring, 16 hexadecimal digits.'}
        partition: {type: [integer, 'null'], description: Its partition; null while no map is known.}
        epoch: {type: integer, format: int64, description: The map epoch in which its replicas last changed.}
        replicas:
          description: In ring order.
          type: array
          items: {$ref: '#/components/schemas/Replica'}
    Replica:
      description: One replica of a key.
      type: object
      required: [id, name, alive, answered, accepted, version, complete, deleted]
      properties:
        id: {type: string, description: Its identity.}
        name: {type: string, description: The operator's name for it.}
        alive: {type: boolean, description: Whether it is alive according to membership.}
        answered: {type: boolean, description: Whether it answered this request.}
        accepted:
          description: The ballot it accepted last; null if none, or if it did not answer.
          type: [string, 'null']
        version:
          description: The version it holds, as in an ETag; null if none, or if it did not answer.
          type: [string, 'null']
        complete:
          description: |
            Whether its replica of the partition is complete, according to its last report to the council;
            null if not known.
          type: [boolean, 'null']
        deleted: {type: boolean, description: Whether it holds a tombstone.}
    Caller:
      description: A client, and what it may do.
      type: object
      required: [name, tokensRequired, grants, expires]
      properties:
        name: {type: [string, 'null'], description: The name of its token; null without one.}
        tokensRequired: {type: boolean, description: Whether the node has tokens or an identity provider.}
        grants:
          description: Its roles.
          type: array
          items:
            type: object
            required: [role, prefix]
            properties:
              role: {type: string, enum: [reader, writer, scripter, backup, operator], description: The roles writer and backup also read. An operator has all roles.}
              prefix: {type: string, description: The keys that the role is for; empty for all.}
        expires: {type: [string, 'null'], description: When the token ends (RFC 3339); null if it names no end.}
    Routes:
      description: The best node for each partition. All fields are empty while the node has no cluster map.
      type: object
      required: [cluster, nodes, proposers]
      properties:
        cluster: {type: string, description: 'The id of the cluster, for the header Trefoil-Cluster.'}
        nodes:
          description: The members that are alive.
          type: array
          items:
            type: object
            required: [name, address]
            properties:
              name: {type: string, description: The operator's name for it.}
              address: {type: string, description: Where clients reach it; empty if it serves none.}
        proposers:
          description: For each partition, a position in `nodes`, or -1 if it has no quorum.
          type: array
          items: {type: integer}
    Ring:
      description: The replicas of each partition.
      type: object
      required: [epoch, partitions, replication, members, replicas, moving, conditions, health]
      properties:
        epoch: {type: integer, format: int64, description: The version of the cluster map; 0 while none is known.}
        partitions: {type: integer, description: How many there are.}
        replication: {type: integer, description: How many replicas each key should have.}
        members:
          description: In order of id.
          type: array
          items: {$ref: '#/components/schemas/RingMember'}
        replicas:
          description: |
            For each partition, by its number: the positions of the members that store it in `members`, in ring order.
          type: array
          items: {type: array, items: {type: integer}}
        moving:
          description: For each partition that is moving, by its number, the positions of the members that will store it.
          type: object
          additionalProperties: {type: array, items: {type: integer}}
        conditions:
          description: The states that a partition can be in, from best to worst.
          type: array
          items: {type: string}
        health:
          description: For each partition, by its number, the position of its state in `conditions`.
          type: array
          items: {type: integer}
    Snapshot:
      description: All keys as they were at one instant.
      type: object
      required: [id, time]
      properties:
        id: {type: string, description: Names the snapshot in further requests.}
        time: {type: string, format: date-time, description: The cluster's time at that instant.}
    SnapshotPage:
      description: One page of a snapshot. It may be empty, and still not be the last one.
      type: object
      required: [records, next]
      properties:
        records:
          description: The keys that had a value.
          type: array
          items: {$ref: '#/components/schemas/SnapshotRecord'}
        next:
          description: The parameters for the next page; null if there is none.
          type: [object, 'null']
          required: [from]
          properties:
            from: {type: integer, description: The partition in which it begins.}
            after: {type: string, description: The key after which it begins; absent for the whole partition.}
    SnapshotRecord:
      description: A key with its value.
      type: object
      required: [key, version, contentType]
      properties:
        key: {type: string, description: The key.}
        version: {type: string, description: 'The version of its value, as in an ETag.'}
        expires: {type: string, format: date-time, description: When the value expires; absent if never.}
        value: {type: string, description: 'The value, if it is text.'}
        base64: {type: string, description: 'The value, if it is not text.'}
        contentType: {type: string, description: The media type of the value.}
    RingMember:
      description: One member's share of the ring.
      type: object
      required: [name, id, zone, weight, status, replicas, share]
      properties:
        name: {type: string, description: The operator's name for it.}
        id: {type: string, description: Its identity.}
        zone: {type: string, description: Its failure domain; empty if none was named.}
        weight: {type: integer, description: Its share relative to others.}
        status: {type: string, enum: [active, leaving, evicted, lost], description: Its status in the cluster map.}
        replicas: {type: integer, description: 'Partitions that it keeps, or will keep.'}
        share: {type: number, description: 'Its part of all replicas, 0 to 1.'}
    Replication:
      description: The number of replicas.
      type: object
      required: [replication]
      properties:
        replication: {type: integer, enum: [3, 5], description: How many replicas each key should have.}
    Opening:
      description: How to open a cluster.
      type: object
      properties:
        replaces: {type: string, description: The id of the lost cluster whose clients should move to this one.}
        descent:
          type: array
          maxItems: 20
          items: {type: string}
          description: The names of the backups through which the data has come to this cluster, the latest first.
    GiveUp:
      description: The members to give up.
      type: object
      required: [giveUp]
      properties:
        giveUp: {type: array, maxItems: 1000, items: {type: string}, description: The names of the lost members.}
    Change:
      description: Either `join` or `leave`.
      type: object
      properties:
        join:
          description: A node that would join.
          type: object
          required: [name]
          properties:
            name: {type: string, description: The operator's name for it.}
            zone: {type: string, description: Its failure domain.}
            weight: {type: integer, description: 'Its share relative to others, 1 to 100.'}
        leave: {type: string, description: The name of a member that would leave.}
    Preview:
      description: What a change would move.
      type: object
      required: [epoch, partitions, newReplicas, total, bytes, keys, moves, peakToMean, members]
      properties:
        epoch: {type: integer, format: int64, description: The version of the cluster map that this is computed from.}
        partitions: {type: integer, description: How many partitions would get a new replica.}
        newReplicas: {type: integer, description: How many replicas would be made.}
        total: {type: integer, description: How many replicas there would be in all.}
        bytes:
          description: About how many bytes would be copied; null if not known.
          type: [integer, 'null']
          format: int64
        keys:
          description: About how many keys would be copied; null if not known.
          type: [integer, 'null']
          format: int64
        moves:
          description: The partitions that would get a new replica, in their order.
          type: array
          items:
            type: object
            required: [partition, from, to]
            properties:
              partition: {type: integer, description: Its number.}
              from: {type: array, items: {type: string}, description: The members that would lose their replica.}
              to: {type: array, items: {type: string}, description: The members that would get one.}
        peakToMean:
          description: The largest number of partitions on a member, divided by the mean.
          type: object
          required: [before, after]
          properties:
            before: {type: number, description: Now.}
            after: {type: number, description: After the change.}
        members:
          description: How many partitions each member keeps, ordered by name.
          type: array
          items:
            type: object
            required: [name, before, after]
            properties:
              name: {type: string, description: The operator's name for it.}
              before: {type: integer, description: Now.}
              after: {type: integer, description: After the change.}
