// How each tool leads from one version to the next. docs/reference/deployment-tools.md has the assumptions.
// The rules were read from these commits:
//   helm/helm                            e9b85e4de, and the branch dev-v3: the Kubernetes client, upgrade and uninstall
//   argoproj/argo-cd                     37ee0097cf: gitops-engine's sync, the Application and ApplicationSet
//                                        controllers, the repo server
//   fluxcd/kustomize-controller          186fb3b: the reconciler
//   fluxcd/pkg                           e2cfd1a2: the packages ssa, kustomize and sourceignore
//   fluxcd/source-controller             39b711b1: the ignore rules of artifacts
//   fluxcd/helm-controller               0f61a86, with its Helm 4.2.1: the reconciler, the actions and the API types
//   controlplaneio-fluxcd/flux-operator  17c6aea: the sync and the removal of a FluxInstance
import type { Action, Delivery, DeliveryOptions, Tool } from './delivery-types.ts';

export interface ToolRules extends Required<DeliveryOptions> {
  /** The field manager. */
  readonly manager: string;
  /** Whose annotations it reads (`object-options.ts`), and whose order it keeps (`waves.ts`). */
  readonly family: 'kubectl' | 'helm' | 'argocd' | 'flux';
  /** It renders charts with `lookup`, marks their objects, and stores a release. Other tools use `helm template`. */
  readonly hasReleases: boolean;
  /** An unknown kind stops the unit before its first write. `unless defined`: not if the unit has its CRD. */
  readonly checksKinds: 'always' | 'unless defined' | 'never';
  /** What a rejection stops, besides all later waves. `its wave`: a dry run on the server comes first. */
  readonly rejectionStops: 'nothing' | 'the rest, if a creation' | 'its wave';
  /** It converts built-in kinds to their Go types first, which drops unknown fields and encodes `stringData`. */
  readonly normalizes: boolean;
  /** It also prunes an object that another unit has taken over. */
  readonly prunesTakenObjects: boolean;
  readonly prunesDefinitions: boolean;
  /** A rollback fails at an object that the failed upgrade should have deleted, and has not. */
  readonly rollbackFailsAtLeftover: boolean;
  /** It tries again, so an object that is being deleted comes back. */
  readonly retries: boolean;
  /** It does nothing, and runs no hook, while the rendered manifests stay the same. */
  readonly needsDifference: boolean;
  /** `kubectl auth reconcile` precedes a client-side apply, and recreates a binding whose `roleRef` changes. */
  readonly recreatesBindings: boolean;
  /** Whose success or failure the deletion policy of a hook means. */
  readonly deletesHooksBy: 'hook' | 'run';
  readonly waveDelayMs: number;
}

export const KUBECTL_RULES: ToolRules = {
  manager: 'kubectl-client-side-apply',
  family: 'kubectl',
  write: 'client',
  validates: true,
  normalizes: false,
  forces: false,
  forcesConflicts: false,
  adopts: true,
  skipsUnchanged: false,
  needsDifference: false,
  checksKinds: 'never',
  rejectionStops: 'nothing',
  onFailure: 'stay',
  rollbackFailsAtLeftover: false,
  retries: false,
  prunes: false,
  propagation: 'Background',
  prunesTakenObjects: false,
  prunesDefinitions: true,
  allowsEmpty: true,
  cascades: false,
  hasReleases: false,
  oldValues: 'reset',
  crds: 'as others',
  installsCrds: true,
  reinstallsOtherChart: false,
  storageNamespace: '',
  runsHooks: false,
  waits: false,
  waitsForJobs: true,
  healthChecks: [],
  timeoutMs: 300_000,
  waveDelayMs: 0,
  isSuspended: false,
  dependsOn: [],
  syncOptions: [],
  ignoredFields: [],
  keepsIgnoredFields: false,
  commonMetadata: {},
  needsNewInputs: false,
  recreatesBindings: false,
  deletesHooksBy: 'hook',
  byAction: {},
};

const helm3: ToolRules = {
  ...KUBECTL_RULES,
  manager: 'helm',
  family: 'helm',
  write: 'patch',
  validates: false,
  adopts: false,
  checksKinds: 'always',
  rejectionStops: 'the rest, if a creation',
  rollbackFailsAtLeftover: true,
  prunes: true,
  prunesTakenObjects: true,
  hasReleases: true,
  oldValues: 'reuse if none',
  crds: 'skip',
  runsHooks: true,
  waitsForJobs: false,
};

const helm4: ToolRules = { ...helm3, write: 'server', rollbackFailsAtLeftover: false };

const TOOL_RULES: Readonly<Record<Tool, ToolRules>> = {
  kubectl: KUBECTL_RULES,
  helm3,
  helm4,
  argocd: {
    ...KUBECTL_RULES,
    manager: 'argocd-controller',
    family: 'argocd',
    validates: false,
    forcesConflicts: true,
    needsDifference: true,
    checksKinds: 'unless defined',
    retries: true,
    propagation: 'Foreground',
    prunesDefinitions: false,
    allowsEmpty: false,
    recreatesBindings: true,
    deletesHooksBy: 'run',
    runsHooks: true,
    // Simplified: a sync has no timeout. This is a Deployment's usual progress deadline.
    timeoutMs: 600_000,
    waveDelayMs: 2000,
  },
  flux: {
    ...KUBECTL_RULES,
    manager: 'kustomize-controller',
    family: 'flux',
    write: 'server',
    normalizes: true,
    forcesConflicts: true,
    rejectionStops: 'its wave',
    retries: true,
  },
  'flux-helm': {
    ...helm4,
    manager: 'helm-controller',
    forcesConflicts: true,
    adopts: true,
    cascades: true,
    oldValues: 'reset',
    // The manual of Flux names Skip as the default, but its code uses Create.
    crds: 'create',
    reinstallsOtherChart: true,
    waits: true,
    waitsForJobs: true,
  },
};

export function rulesOf({ tool, options }: Delivery, action: Action = 'upgrade'): ToolRules {
  return { ...TOOL_RULES[tool], ...options, ...options.byAction?.[action] };
}
