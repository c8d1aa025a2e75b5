// A condition on a cluster, from a lesson's file.
export type Check = Readonly<Record<string, unknown>>;
