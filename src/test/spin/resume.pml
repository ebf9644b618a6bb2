/*
 * A model of the order of a watcher's events (docs/internals/watch.md, "Order").
 * .ci/models checks it with Spin, which tries every order of the steps.
 *
 * One key has three voters and three writes, with the ballots 1 to 3. Each voter accepts any of them, in rising order,
 * and logs them. So a log is a set of ballots, and a place in it is a ballot, too.
 *
 * A watcher moves from one following node to another. The first node may have told it any chosen write, and its position
 * may say anything. So the model assumes the worst: the watcher knows the latest chosen write, and the second node sends
 * whatever the rules allow. The second node reads each log at its own speed. Logs are short, so it may skip any part.
 *
 * At the end the key is rewritten, with ballot 4. The watcher must then have resumed and know that write, so that a rule
 * which tells nothing does not pass. Left out are changes of the voters, and which changes a position proves to be seen.
 *
 * RULES selects what the second node does:
 *   2  today's rule, OpenChanges.isLatest
 *   1  release 84df5d27: a floor below undecided changes, and a check of the missed change at the resume
 *   0  the same before commit 121cd0a9, without that check
 */
#ifndef RULES
#define RULES 2
#endif

#define WRITES 3
#define REWRITE 4
#define BIT(ballot) (1 << (ballot))
#define UP_TO(ballot) (BIT((ballot) + 1) - 1)
#define MAJORITY(test, x) ((test(0, x)) + (test(1, x)) + (test(2, x)) >= 2)

mtype = {away, pending, running};
mtype watcher = away;
byte known;        /* the latest ballot that the watcher has been told */

byte log[3];       /* the ballots that each voter has accepted */
byte barrier[3];   /* the same when the watcher arrived */

byte unread[3];    /* the ballots in each log that the node has neither read nor skipped */
byte read[3];      /* the ballots that it has read since it last skipped a part of that log */
byte report[3];    /* the last ballot that it has read there */
byte published;    /* the latest ballot that it knows to have taken effect */
byte floor;        /* with RULES below 2, it publishes nothing lower */

#define HAS_ACCEPTED(v, ballot) ((log[v] & BIT(ballot)) != 0)
#define HAS_REPORTED(v, ballot) (report[v] == ballot)
#define HAS_PASSED(v, unused) ((unread[v] & barrier[v]) == 0)
#define IS_READ_FROM(v, ballot) ((read[v] & BIT(ballot)) != 0 && HAS_PASSED(v, 0))

/* The one rule: the log was read from the change to the barrier, and has no later change up to there. */
#define SHOWS_LATEST(v, ballot) (IS_READ_FROM(v, ballot) && (read[v] & barrier[v] & ~UP_TO(ballot)) == 0)

#define MAX(a, b) ((a) > (b) -> (a) : (b))
#define NEWEST_REPORT MAX(report[0], MAX(report[1], report[2]))

#if RULES == 2
#define MAY_PUBLISH(ballot) (watcher != running || MAJORITY(SHOWS_LATEST, ballot))
#define MAY_SEND_MISSED MAJORITY(SHOWS_LATEST, published)
#else
#define MAY_PUBLISH(ballot) (ballot >= floor)
#define MAY_SEND_MISSED (NEWEST_REPORT <= published && (RULES == 0 || MAJORITY(IS_READ_FROM, published)))
#endif

inline accept(v, ballot) {
  log[v] = log[v] | BIT(ballot);
  unread[v] = unread[v] | BIT(ballot)
}

/* Takes the oldest unread ballot of a log. */
inline take(v) {
  for (next : 1 .. REWRITE) {
    if
    :: unread[v] & BIT(next) -> break
    :: else
    fi
  }
  unread[v] = unread[v] & ~BIT(next)
}

#define ACCEPT(v, ballot) d_step { log[v] < BIT(ballot) -> accept(v, ballot) }

#define STEPS_OF_VOTER(v) \
  :: ACCEPT(v, 1) \
  :: ACCEPT(v, 2) \
  :: ACCEPT(v, 3) \
  :: d_step { unread[v] -> take(v); read[v] = read[v] | BIT(next); report[v] = next; next = 0 } \
  :: d_step { unread[v] & UP_TO(WRITES) -> take(v); read[v] = 0; next = 0 } \
  :: d_step { \
       report[v] > published && MAJORITY(HAS_REPORTED, report[v]) && MAY_PUBLISH(report[v]) -> \
       published = report[v]; \
       if \
       :: watcher == running -> told_later = published; assert(CHECKS_ONLY_RESUME || told_later >= known); known = published \
       :: else \
       fi \
     }

#define CHECKS_ONLY_RESUME (RULES == 0)

hidden byte told_later, told_at_resume;

active proctype cluster() {
  byte next;
  do
  STEPS_OF_VOTER(0)
  STEPS_OF_VOTER(1)
  STEPS_OF_VOTER(2)

  /* The watcher arrives. */
  :: d_step {
       watcher == away ->
       for (next : 1 .. WRITES) {
         known = (MAJORITY(HAS_ACCEPTED, next) -> next : known)
       }
       next = 0;
       barrier[0] = log[0]; barrier[1] = log[1]; barrier[2] = log[2];
       watcher = pending
     }

  /* It resumes, and has missed nothing. */
  :: d_step {
       watcher == pending && MAJORITY(HAS_PASSED, 0) && published <= known ->
       floor = (RULES < 2 -> NEWEST_REPORT : 0);
       watcher = running
     }

  /* It resumes, and is sent the published change. */
  :: d_step {
       watcher == pending && MAJORITY(HAS_PASSED, 0) && published > 0 && MAY_SEND_MISSED ->
       told_at_resume = published;
       assert(told_at_resume >= known);
       known = published;
       watcher = running
     }

  /* Nothing else can happen, so the key is rewritten. */
  :: d_step { timeout && !HAS_ACCEPTED(0, REWRITE) -> accept(0, REWRITE); accept(1, REWRITE); accept(2, REWRITE) }
  :: timeout && HAS_ACCEPTED(0, REWRITE) -> break
  od;
  assert(watcher == running && known == REWRITE)
}
