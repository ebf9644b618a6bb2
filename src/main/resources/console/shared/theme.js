import { Store } from "./view.js";

const CHOICE = "trefoil-theme";
const MEMBER_COLOURS = 10;
const systemIsDark = matchMedia("(prefers-color-scheme: dark)");

/** Light or dark: as the system has it, unless the user chose the other. */
class Theme extends Store {
  #colours = new Map();

  get name() {
    return localStorage.getItem(CHOICE) ?? (systemIsDark.matches ? "dark" : "light");
  }

  get other() {
    return this.name === "dark" ? "light" : "dark";
  }

  toggle() {
    const wanted = this.other;
    localStorage.removeItem(CHOICE);
    if (this.name !== wanted) localStorage.setItem(CHOICE, wanted);
    this.apply();
  }

  apply() {
    document.documentElement.dataset.theme = this.name;
    this.#colours.clear();
    this.requestUpdate();
  }

  /** A colour of base.css, such as "accent", as `rgb(…)` for a canvas. */
  colour(name) {
    if (!this.#colours.has(name)) {
      const probe = document.body.appendChild(document.createElement("data"));
      probe.style.color = `var(--${name})`;
      this.#colours.set(name, getComputedStyle(probe).color);
      probe.remove();
    }
    return this.#colours.get(name);
  }
}

export const theme = new Theme();
theme.apply();
systemIsDark.addEventListener("change", () => theme.apply());
addEventListener("storage", () => theme.apply());

/**
 * The name of a member's colour, which is also a class. It depends on the member's name alone,
 * so it stays when others join. Members that are numbered in a row get different colours.
 */
export function memberColour(name) {
  const [, stem, number] = name.match(/^(.*?)(\d{0,9})$/s);
  const hash = [...stem].reduce((sum, letter) => (sum * 31 + letter.codePointAt(0)) % 9973, 0);
  return `member-${(hash + Number(number)) % MEMBER_COLOURS}`;
}
