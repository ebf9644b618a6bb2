// The benchmark's client: one thread, and one request (or pipeline) at a time on each connection.
// It shares the processors with the stores, so it must be light, and equally so for all protocols.
// Packaged clients are not enough: wrk has no gRPC, and h2load sends one fixed body.
//
// load.py compiles it, and describes its arguments (name=value). It ends after 'seconds', when all
// keys are filled, or on SIGTERM. Then it prints one JSON object. All counts are of operations, of
// which a batch or a pipeline has several. It never pauses after a failure, and ignores Retry-After.
#define _GNU_SOURCE
#include <arpa/inet.h>
#include <err.h>
#include <errno.h>
#include <math.h>
#include <netinet/tcp.h>
#include <signal.h>
#include <stdarg.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/param.h>
#include <time.h>
#include <unistd.h>

enum { POOL_BYTES = 4 << 20, BUCKETS = 2500, CAUSES = 64, LAST_ANSWER_SECONDS = 10, NO_SUCCESS_SECONDS = 120 };

typedef struct { char *bytes; long size, capacity; } Buffer;

// Windows are the bytes that the server still accepts. 'received' is of this stream, 'owed' of all.
typedef struct { long stream, window, stream_window, first_window, received, owed; } Http2;

typedef struct {
  int socket, node, port;
  int slot;               // of the present write, if it belongs to a session
  int awaited, succeeded; // operations of the present request
  bool writes, repeats, closes; // closes: the server has announced that it closes the connection
  char key[64];
  double began;
  Buffer in, out, message; // message: what gRPC has not yet put into frames
  struct iovec body;       // is sent after 'out', directly from the pool, since it may be large
  Http2 http2;
} Connection;

// 'ask' appends a request to 'out'. 'answer' takes an answer from 'in' and counts its operations, or
// returns false if the answer is incomplete. A missing value is a failure.
typedef struct { char *name; void (*ask)(Connection *); bool (*answer)(Connection *); } Protocol;

typedef struct { char cause[64]; long operations; } Failures;

static const char *const SUCCESS = NULL, REFUSED[] = "refused", UNKNOWN[] = "unknown";

static char **arguments, *prefix, *routes, *header, pool[POOL_BYTES];
static long keys, value_bytes, reads, pipeline, batch, fill, zipf, add, once, transfer, send_buffer;
static long clients, sessions, sequence_number;
static long filled, busy, done, failed, latencies[BUCKETS];
static long done_in_time, whole_in_time, refused_in_time; // between 'start' and 'end'
static Failures failures[CAUSES];
static double start, end, timeout, last_success; // start: the end of the lead-in
static volatile sig_atomic_t terminated;
static int poller;
static Protocol protocol;
static Connection *connections;

static double now(void) {
  struct timespec time;
  clock_gettime(CLOCK_MONOTONIC, &time);
  return time.tv_sec + time.tv_nsec / 1e9;
}

static char *value(void) { return pool + lrand48() % (POOL_BYTES - value_bytes); }

// Buffers end with a zero that 'size' does not count, so they can be searched as strings.
static void append(Buffer *b, const void *bytes, long size) {
  if (b->size + size >= b->capacity) b->bytes = realloc(b->bytes, b->capacity = 2 * (b->size + size + 1));
  memcpy(b->bytes + b->size, bytes, size);
  b->bytes[b->size += size] = 0;
}

static void print(Buffer *b, const char *format, ...) {
  char text[256];
  va_list values;
  va_start(values, format);
  append(b, text, vsnprintf(text, sizeof text, format, values));
  va_end(values);
}

static void drop(Buffer *b, long size) {
  b->size -= size;
  if (size) memmove(b->bytes, b->bytes + size, b->size + 1);
}

static long next_key(void) {
  if (fill) return filled++;
  if (!zipf) return lrand48() % keys;
  // Rank n is drawn in proportion to log(1 + 1/n). Rejecting some draws makes that 1/n.
  for (;;) {
    long rank = pow(keys + 1, drand48());
    if (drand48() * rank * log1p(1.0 / rank) < M_LN2) return rank - 1;
  }
}

static void choose_key(Connection *c) {
  if (c->repeats) return;
  long key = next_key();
  while (*routes && routes[key] != '0' + c->node) key = next_key();
  snprintf(c->key, sizeof c->key, "%s:%012ld", prefix, key);
}

// The second key of a transfer.
static char *other_key(Connection *c) {
  static char key[sizeof c->key];
  do snprintf(key, sizeof key, "%s:%012ld", prefix, next_key());
  while (!strcmp(key, c->key));
  return key;
}

static void count_failure(const char *cause, long operations) {
  Failures *each = failures;
  while (*each->cause && strcmp(each->cause, cause))
    if (++each == failures + CAUSES - 1) errx(1, "too many different failures, such as %s", cause);
  if (!*each->cause) snprintf(each->cause, sizeof each->cause, "%s", cause);
  each->operations += operations;
  failed += operations;
}

// Ends operations with SUCCESS or a cause of failure. During the lead-in only failures count.
// Each bucket of latencies is 1 % wider than the one before, from 1 µs on.
static void count(Connection *c, const char *cause, long operations) {
  double time = now();
  bool in_time = time >= start && time < end;
  c->awaited -= operations;
  c->repeats = fill && cause != SUCCESS;
  if (cause != SUCCESS) {
    count_failure(cause, operations);
    refused_in_time += in_time && cause == REFUSED ? operations : 0;
    return;
  }
  last_success = time;
  c->succeeded += operations;
  if (time < start) return;
  done += operations;
  done_in_time += in_time ? operations : 0;
  whole_in_time += in_time && c->succeeded == pipeline * batch;
  latencies[(int)MIN(BUCKETS - 1, log1p(1e6 * (time - c->began)) / log(1.01))] += operations;
}

// Trefoil's HTTP API.

static void http_post_lines(Connection *c, const char *path, Buffer *lines) {
  print(&c->out, "POST %s HTTP/1.1\r\nHost: 127.0.0.1\r\n", path);
  if (transfer && once) print(&c->out, "Idempotency-Key: %08lx%08lx\r\n", lrand48(), lrand48());
  print(&c->out, "Content-Type: application/x-ndjson\r\nContent-Length: %ld\r\n\r\n", lines->size);
  append(&c->out, lines->bytes, lines->size);
}

static void http_ask_transfer(Connection *c) {
  static Buffer lines;
  lines.size = 0;
  print(&lines, "{\"method\":\"POST\",\"key\":\"%s\",\"add\":-1,\"min\":0}\n", c->key);
  print(&lines, "{\"method\":\"POST\",\"key\":\"%s\",\"add\":1}\n", other_key(c));
  http_post_lines(c, "/v1/kv:transaction", &lines);
}

static void http_ask_batch(Connection *c) {
  static Buffer lines;
  lines.size = 0;
  for (int i = 0; i < batch; i++) {
    if (i) choose_key(c);
    print(&lines, "{\"method\":\"PUT\",\"key\":\"%s\",\"value\":\"", c->key);
    append(&lines, value(), value_bytes);
    append(&lines, "\"}\n", 3);
  }
  http_post_lines(c, "/v1/kv:batch", &lines);
}

// Whether another open write of this client to the same key has the slot of c.
static bool slot_is_taken(Connection *c, long client) {
  for (long i = client; i < clients; i += sessions) {
    Connection *other = &connections[i];
    if (other != c && other->awaited && other->writes && other->slot == c->slot && !strcmp(other->key, c->key))
      return true;
  }
  return false;
}

// Imitates the Java client, which takes the lowest free slot. The clients have the same ids in every run.
static void http_session_header(Connection *c) {
  long client = (c - connections) % sessions;
  for (c->slot = 0; slot_is_taken(c, client);) c->slot++;
  print(&c->out, "Idempotency-Key: trefoil-session:%026ld.%d:%ld\r\n", client, c->slot, ++sequence_number);
}

static void http_ask(Connection *c) {
  if (batch > 1) return http_ask_batch(c);
  if (c->writes && transfer) return http_ask_transfer(c);
  bool adds = c->writes && add;
  long size = c->writes && !add ? value_bytes : 0;
  char *method = adds ? "POST" : c->writes ? "PUT" : "GET";
  print(&c->out, "%s /v1/kv/%s", method, c->key);
  if (adds) print(&c->out, "?add=%ld", add);
  print(&c->out, " HTTP/1.1\r\nHost: 127.0.0.1\r\n");
  if (c->writes && once) print(&c->out, "Idempotency-Key: %08lx%08lx\r\n", lrand48(), lrand48());
  if (c->writes && sessions) http_session_header(c);
  if (*header) print(&c->out, "%s\r\n", header);
  if (c->writes) print(&c->out, "Content-Type: application/octet-stream\r\nContent-Length: %ld\r\n", size);
  append(&c->out, "\r\n", 2);
  c->body = (struct iovec){value(), size};
}

// The position after the first 'word' between 'from' and 'to', or NULL.
static char *after(char *from, char *to, const char *word) {
  char *found = memmem(from, to - from, word, strlen(word));
  return found ? found + strlen(word) : NULL;
}

// What a status means, with the problem document between 'from' and 'to'. Such as "503 not-ready".
static const char *http_cause(int status, char *from, char *to) {
  static char cause[64];
  if (status / 100 == 2) return SUCCESS;
  if (status == 429) return REFUSED;
  if (after(from, to, "\"outcome\":\"unknown\"")) return UNKNOWN;
  char *name = after(from, to, "urn:trefoil:problem:");
  snprintf(cause, sizeof cause, "%d %.*s", status, name ? (int)strcspn(name, "\"") : 7, name ? name : "unnamed");
  return cause;
}

static void http_count_outcomes(Connection *c, char *line, char *last) {
  for (char *next; c->awaited; line = next) {
    char *status = (next = after(line, last, "\n")) ? after(line, next, "\"status\":") : NULL;
    if (!status) errx(1, "an outcome of a batch is missing: %.400s", c->in.bytes);
    count(c, http_cause(atoi(status), line, next), 1);
  }
}

static bool http_answer(Connection *c) {
  char *head = c->in.bytes, *blank = strstr(head, "\r\n\r\n");
  if (!blank) return false;
  *blank = 0; // Headers are not searched in the body.
  char *length = strcasestr(head, "\ncontent-length:"), *closes = strcasestr(head, "\nconnection: close");
  *blank = '\r';
  int status = atoi(head + strlen("HTTP/1.1"));
  if (!length && status != 204) errx(1, "an answer without a length: %.200s", head);
  long size = length ? atol(strchr(length, ':') + 1) : 0;
  char *body = blank + 4;
  if (c->in.size < body - head + size) return false;
  if (status == 200 && batch > 1) http_count_outcomes(c, body, body + size);
  else if (status == 200 && !c->writes && size != value_bytes) count(c, "wrong value", 1);
  else count(c, http_cause(status, body, body + size), batch);
  c->closes = closes;
  drop(&c->in, body - head + size);
  return true;
}

// The Redis protocol.

static void resp_ask(Connection *c) {
  char *command = !c->writes ? "*2\r\n$3\r\nGET" : add ? "*2\r\n$4\r\nINCR" : "*3\r\n$3\r\nSET";
  print(&c->out, "%s\r\n$%zu\r\n%s\r\n", command, strlen(c->key), c->key);
  if (!c->writes || add) return;
  print(&c->out, "$%ld\r\n", value_bytes);
  append(&c->out, value(), value_bytes);
  append(&c->out, "\r\n", 2);
}

static const char *resp_cause(const char *error) {
  if (!strncmp(error, "-TRYAGAIN", 9) || !strncmp(error, "-NOTDONE", 8)) return REFUSED;
  return !strncmp(error, "-UNKNOWN", 8) ? UNKNOWN : "error reply";
}

static bool resp_answer(Connection *c) {
  char *line = c->in.bytes, *newline = strchr(line, '\n');
  if (!newline) return false;
  long size = *line == '$' ? atol(line + 1) : -1, total = newline + 1 - line + (size < 0 ? 0 : size + 2);
  if (c->in.size < total) return false;
  count(c, *line == '-' ? resp_cause(line) : c->writes || size == value_bytes ? SUCCESS : "wrong value", 1);
  drop(&c->in, total);
  return true;
}

// etcd's gRPC, over HTTP/2 (RFC 9113).

enum { DATA = 0, HEADERS = 1, RST_STREAM = 3, SETTINGS = 4, PING = 6, WINDOW_UPDATE = 8 };
enum { END_STREAM = 1, ACK = 1, END_HEADERS = 4, INITIAL_WINDOW_SIZE = 4 };
enum { FRAME_HEAD = 9, FRAME_BYTES = 16384, DEFAULT_WINDOW = 65535, OWN_WINDOW = 1 << 30 };

static void put_number(Buffer *b, long number, int bytes) {
  while (bytes--) append(b, &(char){number >> 8 * bytes}, 1);
}

static long number_at(const char *at, int bytes) {
  long number = 0;
  while (bytes--) number = number << 8 | (unsigned char)*at++;
  return number;
}

// Begins a frame. The caller appends 'size' bytes to the result.
static Buffer *frame(Connection *c, int type, int flags, long stream, long size) {
  put_number(&c->out, size << 16 | type << 8 | flags, 5);
  put_number(&c->out, stream, 4);
  return &c->out;
}

static void protobuf_field(Buffer *b, int field, const char *bytes, long size) {
  put_number(b, field << 3 | 2, 1);
  long rest = size;
  for (; rest > 127; rest >>= 7) put_number(b, rest | 128, 1);
  put_number(b, rest, 1);
  append(b, bytes, size);
}

// Gives the server room for its answers, and sends as much of the message as it has room for.
static void grpc_flow(Connection *c) {
  Http2 *h = &c->http2;
  if (h->owed > OWN_WINDOW / 2) {
    put_number(frame(c, WINDOW_UPDATE, 0, 0, 4), h->owed, 4);
    h->owed = 0;
  }
  long allowed = MAX(0, MIN(c->message.size, MIN(h->window, h->stream_window)));
  for (long at = 0; at < allowed; at += FRAME_BYTES) {
    long size = MIN(FRAME_BYTES, allowed - at);
    int flags = at + size == c->message.size ? END_STREAM : 0;
    append(frame(c, DATA, flags, h->stream, size), c->message.bytes + at, size);
  }
  drop(&c->message, allowed);
  h->window -= allowed;
  h->stream_window -= allowed;
}

// Appends a put to the list 'success' of a TxnRequest.
static void grpc_txn_put(Buffer *txn, const char *key) {
  static Buffer put, operation;
  put.size = operation.size = 0;
  protobuf_field(&put, 1, key, strlen(key));
  protobuf_field(&put, 2, value(), value_bytes);
  protobuf_field(&operation, 2, put.bytes, put.size);
  protobuf_field(txn, 2, operation.bytes, operation.size);
}

static void grpc_ask(Connection *c) {
  Http2 *h = &c->http2;
  bool first = !h->stream;
  if (first) {
    *h = (Http2){.window = DEFAULT_WINDOW, .first_window = DEFAULT_WINDOW, .owed = OWN_WINDOW};
    print(&c->out, "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n");
    put_number(frame(c, SETTINGS, 0, 0, 6), (long)INITIAL_WINDOW_SIZE << 32 | OWN_WINDOW, 6);
  }
  h->stream += first ? 1 : 2;
  h->stream_window = h->first_window;
  h->received = c->message.size = 0;

  // HPACK (RFC 7541): POST, http, the path; then three headers, which later requests name by index.
  char headers[128];
  char *path = !c->writes ? "/etcdserverpb.KV/Range" : transfer ? "/etcdserverpb.KV/Txn" : "/etcdserverpb.KV/Put";
  char *others = first ? "\x41\x01h" "\x5f\x10" "application/grpc" "\x40\x02te\x08trailers" : "\xc0\xbf\xbe";
  int size = sprintf(headers, "\x83\x86\x04%c%s%s", (int)strlen(path), path, others);
  append(frame(c, HEADERS, END_HEADERS, h->stream, size), headers, size);

  put_number(&c->message, 0, 5); // not compressed, and room for the length
  if (c->writes && transfer) {
    grpc_txn_put(&c->message, c->key);
    grpc_txn_put(&c->message, other_key(c));
  } else {
    protobuf_field(&c->message, 1, c->key, strlen(c->key));
    if (c->writes) protobuf_field(&c->message, 2, value(), value_bytes);
  }
  memcpy(c->message.bytes + 1, &(uint32_t){htonl(c->message.size - 5)}, 4);
  grpc_flow(c);
}

static void grpc_settings(Connection *c, const char *body, long size) {
  for (const char *at = body; at < body + size; at += 6) {
    if (number_at(at, 2) != INITIAL_WINDOW_SIZE) continue;
    c->http2.stream_window += number_at(at + 2, 4) - c->http2.first_window;
    c->http2.first_window = number_at(at + 2, 4);
  }
  frame(c, SETTINGS, ACK, 0, 0);
}

// A call that fails has no message, so the trailers need not be decoded.
static bool grpc_answer(Connection *c) {
  Http2 *h = &c->http2;
  bool ended = false;
  char *at = c->in.bytes, *last = at + c->in.size;
  while (last - at >= FRAME_HEAD && last - at >= FRAME_HEAD + number_at(at, 3)) {
    long size = number_at(at, 3), type = at[3], flags = at[4], stream = number_at(at + 5, 4);
    char *body = at + FRAME_HEAD;
    at = body + size;
    if (type == SETTINGS && !(flags & ACK)) grpc_settings(c, body, size);
    if (type == PING && !(flags & ACK)) append(frame(c, PING, ACK, 0, size), body, size);
    if (type == WINDOW_UPDATE && !stream) h->window += number_at(body, 4);
    if (stream != h->stream) continue;
    if (type == WINDOW_UPDATE) h->stream_window += number_at(body, 4);
    if (type == DATA) h->received += size, h->owed += size;
    ended |= type == RST_STREAM || (type == HEADERS && flags & END_STREAM);
  }
  drop(&c->in, at - c->in.bytes);
  if (ended) count(c, h->received > (c->writes ? 0 : value_bytes) ? SUCCESS : "failed call", 1);
  else grpc_flow(c);
  return ended;
}

// The loop.

static void ask(Connection *c) {
  c->began = now();
  if (c->began >= end || (fill && filled == keys && !c->repeats)) {
    close(c->socket);
    busy--;
    return;
  }
  c->writes = fill || lrand48() % 100 >= reads;
  for (c->succeeded = 0; c->awaited < pipeline * batch; c->awaited += batch) {
    choose_key(c);
    protocol.ask(c);
  }
}

static double p99_ms(void) {
  int bucket = 0;
  for (long seen = 0; seen < 0.99 * done;) seen += latencies[bucket++];
  return pow(1.01, bucket) / 1000;
}

// A node that no longer listens ends the run. Other errors end a connection, which epoll reports.
static long checked(Connection *c, long result) {
  if (result < 0 && errno == ECONNREFUSED) err(1, "port %d", c->port);
  return MAX(0, result);
}

// Does not wait, so that a node that is slow to accept connections does not stop all clients.
static void dial(Connection *c) {
  struct sockaddr_in address = {
      .sin_family = AF_INET, .sin_port = htons(c->port), .sin_addr = {htonl(INADDR_LOOPBACK)}};
  c->socket = socket(AF_INET, SOCK_STREAM | SOCK_NONBLOCK, 0);
  if (c->socket < 0 || (connect(c->socket, (void *)&address, sizeof address) && errno != EINPROGRESS))
    err(1, "port %d", c->port);
  setsockopt(c->socket, IPPROTO_TCP, TCP_NODELAY, &(int){1}, sizeof(int));
  if (send_buffer) setsockopt(c->socket, SOL_SOCKET, SO_SNDBUF, &(int){send_buffer}, sizeof(int));
  struct epoll_event event = {EPOLLIN | EPOLLOUT | EPOLLRDHUP | EPOLLET, {c}};
  epoll_ctl(poller, EPOLL_CTL_ADD, c->socket, &event);
  c->in.size = c->out.size = c->body.iov_len = c->http2.stream = c->closes = 0;
}

// Gives up the connection and what is awaited on it, and opens a new one.
static void redial(Connection *c, const char *cause) {
  if (c->awaited) count(c, cause, c->awaited);
  close(c->socket);
  dial(c);
}

// Sends as much as the socket takes. Returns whether that was everything.
static bool flush(Connection *c) {
  if (!c->out.size && !c->body.iov_len) return true;
  struct msghdr message = {.msg_iov = (struct iovec[]){{c->out.bytes, c->out.size}, c->body}, .msg_iovlen = 2};
  long sent = checked(c, sendmsg(c->socket, &message, MSG_NOSIGNAL)), of_body = MAX(0, sent - c->out.size);
  drop(&c->out, sent - of_body);
  c->body = (struct iovec){(char *)c->body.iov_base + of_body, c->body.iov_len - of_body};
  return !c->out.size && !c->body.iov_len;
}

// A server may refuse a request before it has read the body. Unless it then closes the connection,
// the rest of the body must be sent before the next request.
static void proceed(Connection *c) {
  if (!flush(c) || c->awaited) return;
  ask(c);
  if (c->awaited) flush(c);
}

static void serve(Connection *c, unsigned events) {
  static char chunk[1 << 16];
  for (long size = sizeof chunk; events & EPOLLIN && size == sizeof chunk;) {
    size = checked(c, recv(c->socket, chunk, sizeof chunk, 0));
    if (size) append(&c->in, chunk, size);
  }
  while (c->awaited && c->in.size && protocol.answer(c)) continue;
  if (c->closes || events & (EPOLLRDHUP | EPOLLHUP | EPOLLERR)) redial(c, "connection closed");
  proceed(c);
}

static void expire(void) {
  double oldest = now() - timeout;
  for (Connection *c = connections; c < connections + clients; c++) {
    if (c->began >= oldest || (!c->awaited && !c->out.size && !c->body.iov_len)) continue;
    redial(c, "client timeout");
    proceed(c);
  }
}

static char *text(const char *name) {
  for (char **each = arguments; *each; each++)
    if (!strncmp(*each, name, strlen(name)) && (*each)[strlen(name)] == '=') return strchr(*each, '=') + 1;
  errx(2, "the argument %s= is missing", name);
}

static long number(const char *name) { return atol(text(name)); }

static void configure(void) {
  Protocol all[] = {{"http", http_ask, http_answer}, {"resp", resp_ask, resp_answer}, {"grpc", grpc_ask, grpc_answer}};
  for (int i = 0; i < 3; i++)
    if (!strcmp(all[i].name, text("protocol"))) protocol = all[i];
  if (!protocol.name) errx(2, "the protocol must be http, resp or grpc");
  prefix = text("prefix"), keys = number("keys"), zipf = number("zipf"), fill = number("fill");
  reads = number("reads"), value_bytes = number("value_bytes");
  add = number("add"), once = number("once"), pipeline = number("pipeline"), batch = number("batch");
  send_buffer = number("send_buffer"), timeout = atof(text("timeout"));
  transfer = number("transfer");
  if (transfer && (keys < 2 || fill || protocol.ask == resp_ask))
    errx(2, "transfers need at least two keys, fill=0, and http or grpc");
  sessions = number("sessions"), routes = text("routes"), header = text("header");
  // A run sends less than one write a microsecond, so the next run begins above this run's last number.
  sequence_number = number("microseconds");
  if (*routes && (fill || strlen(routes) != keys)) errx(2, "routes need fill=0, and one digit for each key");
  for (int node = 0; *routes && node < number("nodes"); node++)
    if (!strchr(routes, '0' + node)) errx(2, "no key is routed to node %d; use more keys", node);
  srand48(now() * 1e6);
  for (int i = 0; i < POOL_BYTES; i++) pool[i] = '0' + lrand48() % 32; // JSON needs no escapes for these
}

static void terminate(int signal) { terminated = signal; }

static void report(void) {
  double seconds = fmin(end, now()) - start;
  printf("{\"operations\": %ld, \"rate\": %.1f, \"whole_rate\": %.1f, \"refused_rate\": %.1f, ", done,
         done_in_time / seconds, whole_in_time / seconds, refused_in_time / seconds);
  printf("\"p99_ms\": %.2f, \"failed\": %ld, \"failures\": {", p99_ms(), failed);
  for (Failures *each = failures; *each->cause; each++)
    printf("%s\"%s\": %ld", each == failures ? "" : ", ", each->cause, each->operations);
  puts("}}");
}

int main(int size, char **words) {
  signal(SIGTERM, terminate);
  arguments = words;
  configure();
  poller = epoll_create1(0);
  clients = busy = number("clients");
  connections = calloc(clients, sizeof(Connection));
  for (int i = 0; i < clients; i++) {
    connections[i].node = i % number("nodes");
    connections[i].port = number("port") + connections[i].node;
    dial(&connections[i]);
  }
  double next_expiry = last_success = now();
  start = now() + atof(text("lead_in"));
  end = start + atof(text("seconds"));
  // Awaits the last answers, so that their work does not fall into the next trial.
  while (busy && now() < end + (isinf(timeout) ? LAST_ANSWER_SECONDS : timeout + 1)) {
    struct epoll_event events[256];
    int ready = epoll_wait(poller, events, 256, 100);
    if (terminated) end = fmin(end, now());
    for (int i = 0; i < ready; i++) serve(events[i].data.ptr, events[i].events);
    if (now() > next_expiry) expire(), next_expiry = now() + 0.1;
    if (now() > last_success + NO_SUCCESS_SECONDS) errx(1, "no request succeeded for %d s", NO_SUCCESS_SECONDS);
  }
  for (int i = 0; i < clients; i++)
    if (connections[i].awaited) count_failure("client timeout", connections[i].awaited);
  report();
}
