// A network with delay, for kernels without netem: wire DESCRIPTOR
//
// The descriptor is a TUN device. Each IPv4 packet is sent back after the delay, with its source and destination exchanged.
// So a connection to any address behind the device reaches this machine. The exchange changes no checksum.
// Each line of the standard input sets the delay, in microseconds. The program ends with its input.
#define _GNU_SOURCE
#include <err.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/queue.h>
#include <time.h>
#include <unistd.h>

enum { SOURCE = 12, DESTINATION = 16, HEADER = 20, ADDRESS = 4 };

typedef struct Packet {
  STAILQ_ENTRY(Packet) link;
  long due, size;
  char bytes[];
} Packet;

static STAILQ_HEAD(, Packet) waiting = STAILQ_HEAD_INITIALIZER(waiting);

static long microseconds(void) {
  struct timespec time;
  clock_gettime(CLOCK_MONOTONIC, &time);
  return time.tv_sec * 1000000 + time.tv_nsec / 1000;
}

static void receive(int device, long delay) {
  static char bytes[1 << 16];
  for (long size; (size = read(device, bytes, sizeof bytes)) >= HEADER;) {
    if (bytes[0] >> 4 != 4) continue;
    Packet *packet = malloc(sizeof *packet + size);
    *packet = (Packet){.due = microseconds() + delay, .size = size};
    memcpy(packet->bytes, bytes, size);
    memcpy(packet->bytes + SOURCE, bytes + DESTINATION, ADDRESS);
    memcpy(packet->bytes + DESTINATION, bytes + SOURCE, ADDRESS);
    STAILQ_INSERT_TAIL(&waiting, packet, link);
  }
}

// Returns the microseconds until the next packet is due, and less than a second.
static long send_due(int device) {
  for (Packet *packet; (packet = STAILQ_FIRST(&waiting)); free(packet)) {
    long left = packet->due - microseconds();
    if (left > 0) return left % 1000000;
    if (write(device, packet->bytes, packet->size) < 0) err(1, "write");
    STAILQ_REMOVE_HEAD(&waiting, link);
  }
  return 999999;
}

int main(int size, char **words) {
  int device = atoi(words[1]);
  struct pollfd inputs[] = {{device, POLLIN}, {STDIN_FILENO, POLLIN}};
  setbuf(stdin, NULL);
  for (long delay = 0;;) {
    receive(device, delay);
    ppoll(inputs, 2, &(struct timespec){0, 1000 * send_due(device)}, NULL);
    if (inputs[1].revents && scanf("%ld%*c", &delay) != 1) return 0;
  }
}
