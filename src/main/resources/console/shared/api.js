/** The address of the node that served the console, with a final slash. */
export const ROOT = new URL("..", document.baseURI).href;
const TOKEN = `trefoil-token ${ROOT}`;

/** The token that requests carry. It stays in this tab, and ends with it. */
export const token = {
  get: () => sessionStorage.getItem(TOKEN),
  set: (text) => sessionStorage.setItem(TOKEN, text),
  forget: () => sessionStorage.removeItem(TOKEN),
};

/** A failed request: its `status` (0 without an answer), the `problem` and that one's `kind`. */
export class ApiError extends Error {
  constructor(status, problem) {
    super(problem.detail ?? problem.title ?? `The node or a proxy answered with status ${status}.`);
    this.status = status;
    this.problem = problem;
    this.kind = problem.type?.split(":").pop();
  }

  /** Whether no working node answered, though a proxy may have. */
  get unreachable() {
    return this.status === 0 || this.kind === "not-ready" || (this.status > 500 && !this.kind);
  }
}

/**
 * Asks the node that served the console.
 *
 * @param {string} path such as "v1/cluster", already encoded
 * @param {RequestInit & {query?: object, json?: any, timeoutMs?: number}} options
 *   `query` holds parameters, of which null ones are left out; `json` is sent as the body
 * @returns {Promise<Response>} an answer with status 2xx or 304
 * @throws {ApiError} for any other answer, or none
 */
export async function request(
  path,
  { query = {}, json, timeoutMs = 30_000, signal, ...init } = {},
) {
  const parameters = Object.entries(query)
    .filter(([, value]) => value != null)
    .map(([name, value]) => `${name}=${encodeURIComponent(value)}`)
    .join("&");
  const headers = new Headers(init.headers);
  if (token.get() && !headers.has("Authorization"))
    headers.set("Authorization", `Bearer ${token.get()}`);
  if (json !== undefined) {
    headers.set("Content-Type", "application/json");
    init.body = JSON.stringify(json);
  }
  const response = await fetch(ROOT + path.replace(/^\//, "") + (parameters && `?${parameters}`), {
    cache: "no-store",
    ...init,
    headers,
    signal: AbortSignal.any([AbortSignal.timeout(timeoutMs), signal].filter(Boolean)),
  }).catch(noAnswer);
  if (response.ok && isForeignPage(response))
    throw new ApiError(0, { detail: "A proxy answered with a page of its own. Reload to see it." });
  if (response.ok || response.status === 304) return response;
  throw new ApiError(response.status, await response.json().catch(() => ({})));
}

/** Like {@link request}, but gives the answer's JSON, or null if it has no body. */
export async function requestJson(path, options) {
  const text = await (await request(path, options)).text().catch(noAnswer);
  return text ? JSON.parse(text) : null;
}

/** Such as a proxy's login page. The API sends HTML only as a stored value, in a sandbox. */
function isForeignPage({ headers }) {
  return (
    headers.get("Content-Type")?.startsWith("text/html") &&
    !headers.get("Content-Security-Policy")?.includes("sandbox")
  );
}

function noAnswer() {
  throw new ApiError(0, { detail: "The node does not answer." });
}
