// Installs a release with the repairs to prove: manifests and overlays as kubectl does, and a chart as helm does.
import { cloneValue } from '../../../api/shared/object/equal-and-clone.ts';
import { valueAt } from '../../../api/shared/schema/field-path.ts';
import type { Outcome } from '../../../clients/kubectl/apply.ts';
import { applyEdit } from '../../../clients/application/apply-edit.ts';
import { type ChartPart, Installer, isChart, refusalOf } from '../../../clients/project/installer.ts';
import type { FilePlace } from '../rehearsal-types.ts';
import { isNamed, isNamespace, type Release } from '../../../clients/project/release.ts';
import { isAccessory } from './custom-kinds.ts';
import { watchHooks } from './helm-hooks.ts';
import type { Run } from './run.ts';
import { needsOfRun } from './stand-ins.ts';
import { withStandIns } from '../../../clients/project/needs/stand-ins.ts';

export async function install(run: Run, release: Release): Promise<void> {
  const changes = release === run.setup.release ? run.setup.changes : [];
  const adapted = withStandIns(needsOfRun(run), release.namespace);
  const repaired = (manifest: unknown): unknown => {
    const copy: unknown = cloneValue(manifest);
    for (const { object, edits } of changes)
      for (const edit of release.isManifestOf(manifest, object) ? edits : [])
        if (edit.op !== 'remove' || valueAt(copy, edit.path) !== undefined) applyEdit(copy, edit);
    return adapted(copy);
  };
  const apply = async (path: string, manifests: readonly unknown[]): Promise<void> => {
    for (const manifest of manifests) await applyOne(run, release, repaired(manifest), path);
  };
  // A late Namespace has its own finding. Its labels, such as those of Pod Security, must still count for all its pods.
  for (const { source, path, manifests } of release.parts) if (!isChart(source)) await apply(path, manifests.filter(isNamespace));
  for (const { source, path, manifests } of release.parts) {
    const others = manifests.filter((manifest) => !isNamespace(manifest));
    await (isChart(source) ? installChart(run, release, source, repaired) : apply(path, others));
  }
  for (const { added, object } of changes) if (added !== undefined) await applyOne(run, release, added, 'the repair', object.namespace);
}

async function applyOne(run: Run, release: Release, manifest: unknown, source: string, namespace = release.namespace): Promise<void> {
  for (const outcome of await new Installer(run.api, run.cluster).apply([manifest], { source, namespace }))
    record(run, outcome, manifest, isNamed(manifest) || outcome.ok ? undefined : release.placeOfUnnamed(source, manifest));
}

async function installChart(run: Run, release: Release, source: ChartPart, repaired: (manifest: unknown) => unknown): Promise<void> {
  const reportHooks = watchHooks(run);
  const { ok, lines, outcomes } = await new Installer(run.api, run.cluster).installChart(source, (request) => {
    // The policy hook-failed deletes the evidence.
    if (request.method === 'DELETE') reportHooks(request.path);
    // Repairs and stand-ins change rendered objects, so they take effect on the way to the API server.
    return typeof request.body === 'string' ? { ...request, body: JSON.stringify(repaired(JSON.parse(request.body))) } : request;
  });
  for (const outcome of outcomes) {
    const isIt = ({ apiVersion, kind }: Release['objects'][number]): boolean =>
      run.store.catalog.kindOf(apiVersion, kind)?.collection === outcome.ref?.plural;
    record(
      run,
      outcome,
      release.objects.find((object) => object.metadata.name === outcome.ref?.name && isIt(object)),
    );
  }
  if (ok || outcomes.some((outcome) => !outcome.ok) || reportHooks()) return;
  // Warnings come before the error.
  const error = lines.slice(lines.findIndex((line) => line.startsWith('Error: '))).join(' ');
  recordHelmError(run, release, error);
}

/** helm lists all objects of missing kinds in one error, before it sends any object. */
function recordHelmError(run: Run, { objects }: Release, error: string): void {
  let rest = error;
  for (const object of objects) {
    const { apiVersion, kind, metadata } = object;
    const message = `no matches for kind "${kind}" in version "${apiVersion}"`;
    const whole = `resource mapping not found for name: "${metadata.name}" namespace: "${metadata.namespace ?? ''}" from "": ${message}`;
    if (!rest.includes(whole)) continue;
    rest = rest.replace(`${whole} ensure CRDs are installed first`, '');
    run.report({ type: 'rejected', object, field: [], message });
  }
  if (rest === error || /error validating|unable to decode|no matches for kind/.test(rest))
    run.report({ type: 'rejected', object: undefined, field: [], message: rest.replaceAll(/(?<=\[|, ), |(?:, )+(?=\])/g, '') });
}

function record(run: Run, outcome: Outcome, manifest: unknown, place?: FilePlace): void {
  const { ok, after, before } = outcome;
  const stored = after ?? before;
  if (ok && stored !== undefined && !isAccessory(run, stored)) run.applied.add(run.keyOf(stored));
  if (!ok) run.report({ type: 'rejected', object: isNamed(manifest) ? manifest : undefined, ...refusalOf(outcome), place });
}
