// Lets minikube and kind replace the lab's cluster from a terminal.
import { HttpsServing } from './https-serving.ts';
import type { LabFeature } from './lab-feature.ts';
import type { Lab } from './lab.ts';
import { LessonFeed } from './lesson-feed.ts';
import { loadClusterReplacement } from './load-cluster-replacement.ts';
import { TerminalFeed } from './terminal-feed.ts';
import { TimeTravel } from './time-travel.ts';

export class ClusterOwnership implements LabFeature {
  readonly #lab: Lab;

  constructor(lab: Lab) {
    this.#lab = lab;
  }

  onCluster(): void {
    const lab = this.#lab;
    const terminals = lab.feature(TerminalFeed);
    const features = {
      terminals,
      lessons: lab.feature(LessonFeed),
      serving: lab.feature(HttpsServing),
      timeTravel: lab.feature(TimeTravel),
    };
    terminals.createOwner = () => new (loadClusterReplacement())(lab, features);
  }
}
