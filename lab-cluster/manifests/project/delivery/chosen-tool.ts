// Corrects the detected tool by the config's `tool` or by `--tool`.
import { parseDurationMs } from '../../../base/text/duration.ts';
import { isBelow } from '../../../clients/rendering/is-below.ts';
import type { ProjectConfig } from '../config/config-types.ts';
import type { Part, Project, ProjectApplication, ProjectRequest } from '../project-types.ts';
import type { Delivery, DeliveryOptions, Tool, Unit } from './delivery-types.ts';

type Flags = Readonly<Record<string, DeliveryOptions>>;

const OF_HELM: Flags = {
  '--install': {},
  '--create-namespace': {},
  '--wait': { waits: true },
  '--wait-for-jobs': { waitsForJobs: true },
  '--atomic': { waits: true, onFailure: 'roll back' },
  '--no-hooks': { runsHooks: false },
  '--skip-crds': { installsCrds: false },
  '--take-ownership': { adopts: true },
  '--reset-values': { oldValues: 'reset' },
  '--reuse-values': { oldValues: 'reuse' },
  '--reset-then-reuse-values': { oldValues: 'reset-then-reuse' },
};

/** A flag further down wins. Any other flag is not modelled. */
const FLAGS: Readonly<Record<Tool, Flags>> = {
  kubectl: {
    '--force': { forces: true },
    '--server-side': { write: 'server' },
    '--force-conflicts': { forcesConflicts: true },
    '--validate=false': { validates: false },
  },
  helm3: { '--cleanup-on-fail': { onFailure: 'clean up' }, ...OF_HELM, '--force': { write: 'replace' } },
  helm4: {
    '--cleanup-on-fail': { onFailure: 'clean up' },
    ...OF_HELM,
    '--rollback-on-failure': { waits: true, onFailure: 'roll back' },
    '--force-conflicts': { forcesConflicts: true },
    '--server-side=true': { write: 'server' },
    '--server-side=false': { write: 'patch' },
    '--force-replace': { write: 'replace' },
  },
  argocd: { '--prune=false': { prunes: false, cascades: false } },
  flux: { '--prune=false': { prunes: false, cascades: false } },
  'flux-helm': { '--prune=false': { cascades: false } },
};

/** Pairs of flags that the tool refuses: the first needs the second, or excludes it. */
const NEEDS = new Map([['--force-replace', '--server-side=false']]);
const EXCLUDES = new Map([['--force', '--server-side']]);

const UNIT_KINDS: Readonly<Record<Tool, Unit['kind']>> = {
  kubectl: 'files',
  helm3: 'release',
  helm4: 'release',
  argocd: 'Application',
  flux: 'Kustomization',
  'flux-helm': 'HelmRelease',
};

export function withChosenTools(
  application: ProjectApplication,
  request: ProjectRequest,
  { root, config }: Pick<Project, 'root' | 'config'>,
): ProjectApplication {
  const { newer } = request;
  const parts = application.parts.map((part) => {
    const own = 'text' in part ? part.path : part.rendered.source.path;
    return withChosenTool(
      part,
      request.tool ?? toolIn(config, own) ?? (newer && toolIn(newer.config, newer.root + own.slice(root.length))),
    );
  });
  return { ...application, parts };
}

function toolIn(config: ProjectConfig, own: string): string | undefined {
  return (
    config.applications.findLast(({ path, tool }) => tool !== undefined && isBelow(own, path))?.tool ?? config.tool
  );
}

/** `choice` is one of `TOOL_CHOICES`, which flags may follow. Helm is a choice only for charts. */
export function withChosenTool(part: Part, choice: string | undefined): Part {
  if (choice === undefined) return part;
  const [name, ...flags] = choice.trim().split(/\s+/);
  const request = 'rendered' in part ? part.rendered.request : undefined;
  const tool = (name === 'flux' && request !== undefined ? 'flux-helm' : name) as Tool;
  const kind = UNIT_KINDS[tool];
  if (kind === 'release' && request === undefined) return part;
  const unit =
    request === undefined || kind === 'files'
      ? { kind, name: '' }
      : { kind, name: request.name, namespace: request.namespace };
  // Without the object, assume the options that delete most.
  const assumed = kind === 'Application' || kind === 'Kustomization' ? { prunes: true, cascades: true } : {};
  const base: Delivery =
    part.delivery?.tool === tool ? part.delivery : { tool, unit, options: assumed, unmodelled: [], isChosen: true };
  const options = { ...base.options };
  for (const [flag, own] of Object.entries(FLAGS[tool])) if (flags.includes(flag)) Object.assign(options, own);
  const unmodelled = [...base.unmodelled];
  for (const flag of flags) {
    const timeoutMs = parseDurationMs(flag.replace(/^--timeout=/, ''));
    const isRefused = !flags.includes(NEEDS.get(flag) ?? flag) || flags.includes(EXCLUDES.get(flag) ?? '');
    if (typeof timeoutMs === 'number') options.timeoutMs = timeoutMs;
    else if (isRefused || FLAGS[tool][flag] === undefined) unmodelled.push({ name: flag });
  }
  return { ...part, delivery: { ...base, options, unmodelled } };
}
