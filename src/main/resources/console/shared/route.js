import { Store } from "./view.js";

/** The place in the console, as in `#/keys?prefix=a`: the `page` "keys", and its `query`. */
class Route extends Store {
  get page() {
    return location.hash.slice(2).split(/[/?]/)[0];
  }

  get query() {
    return new URLSearchParams(location.hash.replace(/^[^?]*/, ""));
  }
}

export const route = new Route();
addEventListener("hashchange", () => route.requestUpdate());

/** The address of a page. Empty parameters are left out. */
export function href(page, query = {}) {
  const parameters = new URLSearchParams(Object.entries(query).filter(([, value]) => value));
  return `#/${page}${parameters.size ? `?${parameters}` : ""}`;
}
