// Installs a version with its own tools, and with the repairs to prove.
import { cloneValue } from '../../../api/shared/object/equal-and-clone.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { valueAt } from '../../../api/shared/schema/field-path.ts';
import { applyEdit } from '../../../manifests/application/apply-edit.ts';
import { deliveryOf } from '../../../manifests/project/delivery/detect.ts';
import type { DeliverOptions, Step } from '../../../manifests/project/delivery/step-types.ts';
import { withStandIns } from '../../../manifests/project/needs/stand-ins.ts';
import type { Refusal } from '../../../manifests/project/refused-file.ts';
import { isNamed, type Release } from '../../../manifests/project/release.ts';
import { isAccessory } from './custom-kinds.ts';
import type { RehearsalRun } from './rehearsal-run.ts';
import { needsOfRun } from './stand-ins.ts';
import { withoutValuesOf } from '../../../explain/judge/hidden-secrets.ts';

type OnRejection = (rejection: Extract<Refusal, { readonly manifest: unknown }>) => void;

export function install(run: RehearsalRun, release: Release, onRejection = reportingIn(run)): void {
  const options = optionsFor(run, release);
  const plain = release.parts.flatMap(({ source, manifests }) =>
    deliveryOf(source).tool === 'kubectl' ? manifests.filter(isNamed) : [],
  );
  const idOf = ({ apiVersion, kind, metadata }: KubeObject): string =>
    [apiVersion, kind, metadata.namespace || release.namespace, metadata.name].join();
  const last = new Map(plain.map((manifest) => [idOf(manifest), manifest]));
  // The installer sends only the last manifest of an object, but kubectl sends each, and an immutable field may differ.
  for (const manifest of plain.filter((each) => last.get(idOf(each)) !== each))
    applyOne(run, options.adapt(manifest), release.namespace, onRejection);
  const onStep = (step: Step): void => {
    options.onStep(step);
    if (step.type === 'rejected') onRejection(step);
    else reportFailedHook(run, step);
  };
  // The run itself finds out why an object is not ready. A hook must be judged before its tool deletes it.
  run.installer.install(release, {
    ...options,
    onStep,
    onFailure: 'stop',
    excuses: (live) => run.applied.has(run.keyOf(live)),
  });
  for (const { kind, metadata } of release.objects.filter((object) => run.installer.isTaken(object)))
    run.assumptions.add(
      `${kind} ${metadata.name} was not applied, because the simulated cluster needs its own object of that name.`,
    );
  addRepairs(run);
}

export function installPrevious(run: RehearsalRun, previous: Release): void {
  for (const { type, object } of run.installer.install(previous, { ...optionsFor(run, previous), onFailure: 'go on' }))
    if (type === 'rejected' && object !== undefined)
      run.assumptions.add(
        `The previous version of ${object.kind} ${object.name} was rejected, so the runs under traffic began without it.`,
      );
}

/** The report of the change has the rejections and the failed hooks. */
export function installUpgrade(run: RehearsalRun): void {
  const { release } = run.setup;
  run.installer.upgrade(release, { ...optionsFor(run, release), excuses: () => true });
  addRepairs(run);
}

function optionsFor(run: RehearsalRun, release: Release): Required<Pick<DeliverOptions, 'adapt' | 'onStep' | 'seed'>> {
  const changes = release === run.setup.release ? run.setup.changes : [];
  const adapted = withStandIns(needsOfRun(run), release.namespace);
  return {
    seed: run.variation.seed,
    adapt(manifest) {
      const copy: unknown = cloneValue(manifest);
      for (const { object, edits } of changes)
        for (const edit of release.isManifestOf(manifest, object) ? edits : [])
          if (edit.op !== 'remove' || valueAt(copy, edit.path) !== undefined) applyEdit(copy, edit);
      return adapted(copy);
    },
    onStep(step) {
      if (step.type === 'deleted' || step.type === 'recreated') run.deleted.add(run.keyOf(step.before));
      if ('after' in step && step.after && step.type !== 'hook' && !isAccessory(run, step.after))
        run.applied.add(run.keyOf(step.after));
    },
  };
}

function reportingIn(run: RehearsalRun): OnRejection {
  return ({ manifest, field, message }) => {
    const object = isNamed(manifest) ? manifest : undefined;
    const shown = object?.kind === 'Secret' ? withoutValuesOf([object], message) : message;
    run.report({ type: 'rejected', object, field, message: shown, manifest });
  };
}

function reportFailedHook(run: RehearsalRun, step: Step): void {
  if (step.type !== 'hook' || (step.result !== 'failed' && step.result !== 'timed out')) return;
  run.report({ type: 'stuck', object: step.after, isHook: true });
  run.failed.add(run.keyOf(step.after));
}

function addRepairs(run: RehearsalRun): void {
  const { changes, release } = run.setup;
  for (const { added, object } of changes)
    applyOne(run, added, object.namespace ?? release.namespace, reportingIn(run));
}

function applyOne(run: RehearsalRun, object: unknown, namespace: string, onRejection: OnRejection): void {
  if (!isNamed(object)) return;
  const written = run.installer.applyOne(object, namespace);
  if (!('after' in written)) onRejection({ manifest: object, ...written });
  else if (!isAccessory(run, written.after)) run.applied.add(run.keyOf(written.after));
}
