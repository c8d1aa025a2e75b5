// Replaces the running cluster for minikube and kind. The terminals go on, and a bookmark keeps the earlier cluster.
import { bootWithAddons } from '../cluster/boot-to-idle.ts';
import type { ClusterOwner } from '../features/computer/computer-link.ts';
import { withExactRelease } from '../cluster/saved/saved-release.ts';
import type { ClusterOptions } from '../cluster/cluster-types.ts';
import { createCluster } from '../cluster/create-cluster.ts';
import type { HttpsServing } from './https-serving.ts';
import type { Lab } from './lab.ts';
import type { LessonFeed } from './lesson-feed.ts';
import type { TimeTravel } from './time-travel.ts';
import type { TerminalFeed } from './terminal-feed.ts';

/** The start runs faster than real time, and the cluster's date must not be ahead afterwards. */
const START_MS = 45_000;

/** The caller passes them in, because this bundle must not have its own copy of their classes. */
interface Features {
  readonly terminals: TerminalFeed;
  readonly lessons: LessonFeed;
  readonly serving: HttpsServing;
  readonly timeTravel: TimeTravel;
}

export class ClusterReplacement implements ClusterOwner {
  readonly #lab: Lab;
  readonly #features: Features;

  constructor(lab: Lab, features: Features) {
    this.#lab = lab;
    this.#features = features;
  }

  get options(): ClusterOptions {
    return this.#lab.options;
  }

  get neededBy(): ClusterOwner['neededBy'] {
    const lab = this.#lab;
    if (this.#features.terminals.hasOnlyComputer) return 'exam';
    if (lab.isPreparing || this.#features.lessons.running !== undefined) return 'lesson';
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
      ...this.#features.serving.clusterOptions(),
      ...(keySecret !== undefined && { keySecret }),
      calendarMs: Math.round(lab.followsDate ? lab.platform.dateMs() - START_MS : lab.cluster.dateMs),
    });
    const left = await this.#features.timeTravel.travel(
      async () => ({ cluster: bootWithAddons(createCluster(options)), options }),
      'new cluster',
    );
    return lab.extras.openSaved && left?.name;
  }
}
