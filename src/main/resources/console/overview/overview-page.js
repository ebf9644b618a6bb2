import { html } from "lit";
import { cluster } from "../shared/cluster.js";
import { loaded } from "../shared/parts.js";
import { View } from "../shared/view.js";
import { activities } from "./activities.js";
import "./member-table.js";
import { summary } from "./summary.js";
import "./traffic-charts.js";

/** The cluster at a glance. */
class OverviewPage extends View {
  #cluster = cluster.watch(this);

  render() {
    return loaded(
      this.#cluster,
      "the cluster",
      (status) =>
        html` ${summary(status, this.#cluster.error !== null)} ${activities(status.activities)}
          <traffic-charts></traffic-charts>
          <member-table class="card" .status=${status}></member-table>`,
    );
  }
}

customElements.define("overview-page", OverviewPage);
