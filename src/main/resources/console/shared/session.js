import { requestJson, token } from "./api.js";
import { Store } from "./view.js";

const ROLES = ["reader", "writer", "operator"];

/** Who uses the console. */
class Session extends Store {
  /** The answer of `/v1/whoami`; null while a token is needed, undefined before that is known. */
  value;
  /** Why the node ended the last session, if it did. */
  refusal = null;

  /** Asks who the tab's token belongs to. Throws an ApiError if the node does not say. */
  async check(options) {
    this.value = await requestJson("v1/whoami", options);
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

/** Whether the user has at least a role for a key or prefix; without one, for all keys. */
export function may(role, key = "") {
  return (session.value?.grants ?? []).some(
    (grant) =>
      ROLES.indexOf(grant.role) >= ROLES.indexOf(role) && key.startsWith(grant.prefix ?? ""),
  );
}
