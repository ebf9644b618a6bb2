// The benchmark's client: one thread, and one request (or pipeline) at a time on each connection.
// It shares the processors with the stores, so it must be light, and equally so for all protocols.
// Packaged clients are not enough: wrk has no gRPC, and h2load sends one fixed body.
//
// load.py compiles it, and describes its arguments (name=value). It ends after 'seconds', when all
// keys are filled, or on SIGTERM. Then it prints one JSON object.
#define _GNU_SOURCE
#include <arpa/inet.h>
#include <err.h>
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

enum { POOL_BYTES = 4 << 20, BUCKETS = 2500, LAST_ANSWER_SECONDS = 10, NO_SUCCESS_SECONDS = 120 };

typedef struct { char *bytes; long size, capacity; } Buffer;

// Windows are the bytes that the server still accepts. 'received' is of this stream, 'owed' of all.
typedef struct { long stream, window, stream_window, first_window, received, owed; } Http2;

typedef struct {
  int socket, port, awaited; // awaited: the number of answers
  bool writes, repeats;
  char key[64];
  double began;
  Buffer in, out, message; // message: what gRPC has not yet put into frames
  Http2 http2;
} Connection;

typedef enum { INCOMPLETE, DONE, FAILED } Answer;

// 'ask' appends a request to 'out'. 'answer' takes an answer from 'in'. A missing value is a failure.
typedef struct { char *name; void (*ask)(Connection *); Answer (*answer)(Connection *); } Protocol;

static char **arguments, *prefix, pool[POOL_BYTES];
static long keys, value_bytes, reads, pipeline, fill, zipf, add, once;
static long filled, busy, done, done_in_time, failed, latencies[BUCKETS];
static double end, last_success;
static volatile sig_atomic_t terminated;
static int poller;
static Protocol protocol;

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

// Removes an answer of this size, if all of it has come. Shows the first failure.
static Answer take(Connection *c, long size, bool good) {
  if (c->in.size < size) return INCOMPLETE;
  if (!good && !failed) warnx("port %d: %.*s", c->port, (int)strcspn(c->in.bytes, "\r"), c->in.bytes);
  drop(&c->in, size);
  return good ? DONE : FAILED;
}

// Trefoil's HTTP API.

static void http_ask(Connection *c) {
  bool adds = c->writes && add;
  long size = c->writes && !add ? value_bytes : 0;
  char *method = adds ? "POST" : c->writes ? "PUT" : "GET";
  print(&c->out, "%s /v1/kv/%s%s HTTP/1.1\r\nHost: 127.0.0.1\r\n", method, c->key, adds ? "?add=1" : "");
  if (c->writes && once) print(&c->out, "Idempotency-Key: %08lx%08lx\r\n", lrand48(), lrand48());
  if (c->writes) print(&c->out, "Content-Type: application/octet-stream\r\nContent-Length: %ld\r\n", size);
  append(&c->out, "\r\n", 2);
  append(&c->out, value(), size);
}

static Answer http_answer(Connection *c) {
  char *head = c->in.bytes, *blank = strstr(head, "\r\n\r\n");
  if (!blank) return INCOMPLETE;
  char *length = strcasestr(head, "\ncontent-length:");
  int status = atoi(head + strlen("HTTP/1.1"));
  if (!length && status != 204) errx(1, "an answer without a length: %.200s", head);
  long size = length ? atol(strchr(length, ':') + 1) : 0;
  return take(c, blank + 4 - head + size, status / 100 == 2 && (c->writes || size == value_bytes));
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

static Answer resp_answer(Connection *c) {
  char *line = c->in.bytes, *newline = strchr(line, '\n');
  if (!newline) return INCOMPLETE;
  long size = *line == '$' ? atol(line + 1) : -1;
  return take(c, newline + 1 - line + (size < 0 ? 0 : size + 2), c->writes ? *line != '-' : size == value_bytes);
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
  char headers[128], *path = c->writes ? "/etcdserverpb.KV/Put" : "/etcdserverpb.KV/Range";
  char *others = first ? "\x41\x01h" "\x5f\x10" "application/grpc" "\x40\x02te\x08trailers" : "\xc0\xbf\xbe";
  int size = sprintf(headers, "\x83\x86\x04%c%s%s", (int)strlen(path), path, others);
  append(frame(c, HEADERS, END_HEADERS, h->stream, size), headers, size);

  put_number(&c->message, 0, 5); // not compressed, and room for the length
  protobuf_field(&c->message, 1, c->key, strlen(c->key));
  if (c->writes) protobuf_field(&c->message, 2, value(), value_bytes);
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
static Answer grpc_answer(Connection *c) {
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
  if (ended) return h->received > (c->writes ? 0 : value_bytes) ? DONE : FAILED;
  grpc_flow(c);
  return INCOMPLETE;
}

// The loop.

static long next_key(void) {
  if (fill) return filled++;
  if (!zipf) return lrand48() % keys;
  // Rank n is drawn in proportion to log(1 + 1/n). Rejecting some draws makes that 1/n.
  for (;;) {
    long rank = pow(keys + 1, drand48());
    if (drand48() * rank * log1p(1.0 / rank) < M_LN2) return rank - 1;
  }
}

static void ask(Connection *c) {
  c->began = now();
  if (c->began >= end || (fill && filled == keys && !c->repeats)) {
    close(c->socket);
    busy--;
    return;
  }
  if (!c->repeats) snprintf(c->key, sizeof c->key, "%s:%012ld", prefix, next_key());
  c->writes = fill || lrand48() % 100 >= reads;
  for (; c->awaited < pipeline; c->awaited++) protocol.ask(c);
}

// Each bucket of latencies is 1 % wider than the one before, from 1 µs on.
static void count(Connection *c, Answer answer) {
  c->awaited--;
  c->repeats = fill && answer == FAILED;
  failed += answer == FAILED;
  if (answer == FAILED) return;
  last_success = now();
  done++;
  done_in_time += last_success < end;
  latencies[(int)MIN(BUCKETS - 1, log1p(1e6 * (last_success - c->began)) / log(1.01))]++;
}

static double p99_ms(void) {
  int bucket = 0;
  for (long seen = 0; seen < 0.99 * done;) seen += latencies[bucket++];
  return pow(1.01, bucket) / 1000;
}

static void dial(Connection *c) {
  struct sockaddr_in address = {
      .sin_family = AF_INET, .sin_port = htons(c->port), .sin_addr = {htonl(INADDR_LOOPBACK)}};
  c->socket = socket(AF_INET, SOCK_STREAM, 0);
  if (c->socket < 0 || connect(c->socket, (void *)&address, sizeof address)) err(1, "port %d", c->port);
  setsockopt(c->socket, IPPROTO_TCP, TCP_NODELAY, &(int){1}, sizeof(int));
  struct epoll_event event = {EPOLLIN | EPOLLOUT | EPOLLRDHUP | EPOLLET, {c}};
  epoll_ctl(poller, EPOLL_CTL_ADD, c->socket, &event);
  c->in.size = c->out.size = c->http2.stream = 0;
}

static void serve(Connection *c, unsigned events) {
  static char chunk[1 << 16];
  for (long size = sizeof chunk; events & EPOLLIN && size == sizeof chunk;) {
    size = recv(c->socket, chunk, sizeof chunk, MSG_DONTWAIT);
    if (size > 0) append(&c->in, chunk, size);
  }
  for (Answer answer; c->awaited && c->in.size && (answer = protocol.answer(c));) count(c, answer);
  if (events & (EPOLLRDHUP | EPOLLHUP | EPOLLERR)) {
    while (c->awaited) count(c, FAILED);
    close(c->socket);
    dial(c);
  }
  if (!c->awaited) ask(c);
  if (!c->awaited || !c->out.size) return;
  long sent = send(c->socket, c->out.bytes, c->out.size, MSG_DONTWAIT | MSG_NOSIGNAL);
  if (sent > 0) drop(&c->out, sent);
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
  add = number("add"), once = number("once"), pipeline = number("pipeline");
  srand48(now() * 1e6);
  for (int i = 0; i < POOL_BYTES; i++) pool[i] = 'A' + lrand48() % 32;
}

static void terminate(int signal) { terminated = signal; }

int main(int size, char **words) {
  signal(SIGTERM, terminate);
  arguments = words;
  configure();
  poller = epoll_create1(0);
  long clients = busy = number("clients");
  Connection *connections = calloc(clients, sizeof(Connection));
  for (int i = 0; i < clients; i++) {
    connections[i].port = number("port") + i % number("nodes");
    dial(&connections[i]);
  }
  double began = last_success = now();
  end = began + atof(text("seconds"));
  // Awaits the last answers, so that their work does not fall into the next store's trial.
  while (busy && now() < end + LAST_ANSWER_SECONDS) {
    struct epoll_event events[256];
    int ready = epoll_wait(poller, events, 256, 100);
    if (terminated) end = fmin(end, now());
    for (int i = 0; i < ready; i++) serve(events[i].data.ptr, events[i].events);
    if (now() > last_success + NO_SUCCESS_SECONDS) errx(1, "no request succeeded for %d s", NO_SUCCESS_SECONDS);
  }
  for (int i = 0; i < clients; i++) failed += connections[i].awaited;
  printf("{\"operations\": %ld, \"rate\": %.1f, \"p99_ms\": %.2f, \"failed\": %ld}\n", done,
         done_in_time / (fmin(end, now()) - began), p99_ms(), failed);
}
