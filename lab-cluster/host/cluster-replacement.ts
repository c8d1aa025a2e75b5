// Replaces the running cluster for minikube and kind. The terminals go on, and a bookmark keeps the earlier cluster.
import { bootWithAddons } from '../cluster/boot-to-idle.ts';
import type { ClusterOwner } from '../features/computer/computer-link.ts';
import { type ClusterOptions, createCluster, withExactRelease } from '../index.ts';
import { HttpsServing } from './https-serving.ts';
import type { Lab } from './lab.ts';
import { LessonFeed } from './lesson-feed.ts';
import { TimeTravel } from './time-travel.ts';
import type { LabFeature } from './lab-feature.ts';
import { TerminalFeed } from './terminal-feed.ts';

/** The start runs faster than real time, and the cluster's date must not be ahead afterwards. */
const START_MS = 45_000;

export class ClusterReplacement implements LabFeature, ClusterOwner {
  readonly #lab: Lab;

  constructor(lab: Lab) {
    this.#lab = lab;
  }

  onCluster(): void {
    this.#lab.feature(TerminalFeed).owner = this;
  }

  get options(): ClusterOptions {
    return this.#lab.options;
  }

  get neededBy(): ClusterOwner['neededBy'] {
    const lab = this.#lab;
    if (lab.feature(TerminalFeed).hasOnlyComputer) return 'exam';
    if (lab.isPreparing || lab.feature(LessonFeed).running !== undefined) return 'lesson';
    return lab.isIsolated ? 'link' : undefined;
  }

  async replace(given: ClusterOptions): Promise<string | undefined> {
    const lab = this.#lab;
    // A session file may have brought the keys of its author.
    const { rootCertificate: _root, keySecret: _secret, hasSharedKeys: _shared, ...wanted } = given;
    if (lab.isBooting || this.neededBy !== undefined) throw new Error('another cluster was started in the meantime');
    const keySecret = lab.extras.createSecret?.();
    const options = withExactRelease<ClusterOptions>({
      ...wanted,
      ...lab.feature(HttpsServing).clusterOptions(),
      ...(keySecret !== undefined && { keySecret }),
      calendarMs: Math.round(lab.followsDate ? lab.platform.dateMs() - START_MS : lab.cluster.dateMs),
    });
    const left = await lab
      .feature(TimeTravel)
      .travel(async () => ({ cluster: bootWithAddons(createCluster(options)), options }), 'new cluster');
    return lab.extras.openSaved && left?.name;
  }
}
