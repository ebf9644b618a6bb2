import { requestJson, token } from "./api.js";
import { Store } from "./view.js";

const ROLES = ["reader", "backup", "writer", "operator"];
const RECHECK_MS = 15_000;

/** Who uses the console. */
class Session extends Store {
  /** The answer of `/v1/whoami`; null while a token is needed, undefined before that is known. */
  value;
  /** Why the node ended the last session, if it did. */
  refusal = null;
  #checkedAt = 0;

  /** Whether it is time for a check. The roles of a token can change while it is in use. */
  get isStale() {
    return Date.now() - this.#checkedAt > RECHECK_MS;
  }

  /** Asks who the tab's token belongs to. Throws an ApiError if the node does not say. */
  async check(options) {
    const asked = token.get();
    const answer = await requestJson("v1/whoami", options);
    if (token.get() !== asked) return; // The user has logged in or out meanwhile.
    this.value = answer;
    this.#checkedAt = Date.now();
    this.requestUpdate();
  }

  /** Keeps a token if the node accepts it, and throws an ApiError otherwise. */
  async logIn(text) {
    this.value = await requestJson("v1/whoami", { headers: { Authorization: `Bearer ${text}` } });
    token.set(text);
    this.requestUpdate();
  }

  /** Forgets the token. `refusal` is the node's reason, unless the user chose to leave. */
  logOut(refusal = null) {
    this.refusal = token.get() && refusal;
    token.forget();
    this.value = null;
    this.requestUpdate();
  }
}

export const session = new Session();

/** The user's grants that give access to keys. That of a scripter gives none. */
export function keyGrants() {
  return (session.value?.grants ?? []).filter((grant) => ROLES.includes(grant.role));
}

/** Whether the user has at least a role for a key or prefix; without one, for all keys. */
export function may(role, key = "") {
  return keyGrants().some(
    (grant) =>
      ROLES.indexOf(grant.role) >= ROLES.indexOf(role) && key.startsWith(grant.prefix ?? ""),
  );
}
