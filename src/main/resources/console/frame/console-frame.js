import { html } from "lit";
import { token } from "../shared/api.js";
import { cluster } from "../shared/cluster.js";
import { icon } from "../shared/icons.js";
import { badge, empty, loading } from "../shared/parts.js";
import { href, route } from "../shared/route.js";
import { session } from "../shared/session.js";
import { theme } from "../shared/theme.js";
import { View } from "../shared/view.js";
import { connectionNotice, verdict } from "./connection.js";
import "./login-page.js";

const PAGES = [
  { path: "", title: "Overview", icon: "overview", content: html`<overview-page></overview-page>` },
  { path: "ring", title: "Ring", icon: "ring", content: html`<ring-page></ring-page>` },
  { path: "keys", title: "Keys", icon: "key", content: html`<keys-page></keys-page>` },
  {
    path: "traffic",
    title: "Traffic",
    icon: "traffic",
    content: html`<traffic-page></traffic-page>`,
  },
  { path: "events", title: "Events", icon: "events", content: html`<events-page></events-page>` },
];
const LOGIN = { title: "Log in", content: html`<login-page></login-page>` };
const CONNECTING = { title: "Connecting", content: loading("the console") };
const MISSING = {
  title: "No such page",
  content: html`<h1 class="visually-hidden">No such page</h1>
    ${empty("The console has no such page", html`<a href=${href("")}>Go to the start</a>`, "search")}`,
};

function currentPage() {
  if (session.value === undefined) return CONNECTING;
  if (session.value === null || route.page === "login") return LOGIN;
  return PAGES.find(({ path }) => path === route.page) ?? MISSING;
}

/** What surrounds every page: the navigation, the user, and whether the node answers. */
class ConsoleFrame extends View {
  #shown = CONNECTING;

  constructor() {
    super();
    [cluster, route, session, theme].forEach((store) => store.watch(this));
    cluster.start();
  }

  render() {
    const page = currentPage();
    const state = verdict();
    return html` <button class="skip" @click=${this.#focusPage}>Skip to the content</button>
      <header class="top-bar">
        <a class="brand" href=${href("")}><img src="frame/mark.svg" alt="" />Trefoil</a>
        <nav aria-label="Pages" ?hidden=${!session.value}>
          ${session.value && PAGES.map((each) => html`<a href=${href(each.path)} aria-current=${each === page ? "page" : "false"}>${icon(each.icon)}${each.title}</a>`)}
        </nav>
        <span class="verdict" role="status">${state && badge(state.level, state.text)}</span>
        ${this.#user()}
        <button
          class="quiet"
          aria-label="Use the ${theme.other} theme"
          title="Use the ${theme.other} theme"
          @click=${() => theme.toggle()}
        >
          ${icon(theme.other)}
        </button>
      </header>
      <main tabindex="-1" aria-label=${page.title}>${connectionNotice()}${page.content}</main>`;
  }

  updated() {
    const page = currentPage();
    document.title = [page.title, verdict()?.text, "Trefoil"].filter(Boolean).join(" · ");
    if (page !== this.#shown && this.#shown !== CONNECTING) this.#focusPage();
    this.#shown = page;
  }

  #user() {
    if (!session.value?.tokensRequired) return null;
    if (!token.get()) return html`<a class="button quiet" href=${href("login")}>Log in</a>`;
    return html`<span class="user">${session.value.name}</span
      ><button class="quiet" @click=${() => session.logOut()}>Log out</button>`;
  }

  #focusPage() {
    this.querySelector("main").focus({ preventScroll: true });
    scrollTo(0, 0);
  }
}

customElements.define("console-frame", ConsoleFrame);
