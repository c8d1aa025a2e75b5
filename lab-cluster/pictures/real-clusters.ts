// The real clusters for which kubelab writes the commands that deploy a project.

export const REAL_CLUSTERS = ['kind', 'minikube', 'registry'] as const;

export type RealCluster = (typeof REAL_CLUSTERS)[number];

/** A script for each cluster, with comments. */
export type RealCommands = Readonly<Record<RealCluster, string>>;

export const REAL_CLUSTER_TITLES: Readonly<Record<RealCluster, string>> = {
  kind: 'kind',
  minikube: 'minikube',
  registry: 'A cluster with a registry',
};

/** A learner who takes their project along finds the commands in this file. */
export const COMMANDS_FILE = 'REAL-CLUSTER.md';

export const ABOUT_REAL_COMMANDS =
  'These commands are for bash, at the top of your project. kubelab doesn’t run them, and hasn’t tried them on a real cluster.';

/** Reads the value of `--commands`. A text says what is wrong with it. */
export function readRealCluster(value: string | undefined): { readonly cluster: RealCluster | undefined } | string {
  const cluster = REAL_CLUSTERS.find((each) => each === value);
  return value === undefined || cluster !== undefined
    ? { cluster }
    : `--commands takes kind, minikube or registry, not "${value}"`;
}

/** What a terminal shows after the report. Empty without a cluster. */
export function printedCommands(commands: RealCommands | undefined, cluster: RealCluster | undefined): string {
  return commands === undefined || cluster === undefined ? '' : `\n# ${ABOUT_REAL_COMMANDS}\n\n${commands[cluster]}`;
}
