// Tests the rules of Argo CD and Flux, and those between units. testing/tool-comparison/ covers kubectl and Helm.
import { describe, expect, test, vi } from 'vitest';
import { ClusterApi } from '../../../cluster/inputs/cluster-api.ts';
import { bootedCluster } from '../../../testing/fixtures/boot.ts';
import {
  boatDefinition,
  claim,
  claimSpec,
  manifest,
  password,
  settings,
  task,
  workload,
} from '../../../testing/fixtures/delivery-objects.ts';
import { argoText, chartFiles, fluxText, projectWith, type Texts } from '../../../testing/fixtures/project-files.ts';
import { Installer } from '../installer.ts';
import { releaseOf } from '../release.ts';
import { deliveryOf } from './detect.ts';
import type { DeliverOptions, Step } from './step-types.ts';
import { Writer } from './writer.ts';

type Row = readonly [behaviour: string, before: Texts, after: Texts, steps: string, options?: DeliverOptions];

function stepsOf(before: Texts, after: Texts, options?: DeliverOptions): readonly Step[] {
  const cluster = bootedCluster({ workers: 1 });
  const installer = new Installer(new ClusterApi(cluster), cluster);
  const usual: DeliverOptions = {
    maxWaitMs: 20_000,
    adapt: (each) => (/fluxcd|argoproj/.test(each.apiVersion) ? undefined : each),
  };
  installer.establish(releaseOf(projectWith(before)), usual);
  return installer.deliver(releaseOf(projectWith(after)), { ...usual, ...options });
}

function lineOf(step: Step): string {
  const detail =
    step.type === 'not judged'
      ? step.option.name
      : 'why' in step
        ? step.why
        : 'result' in step
          ? `${step.event} ${step.result}`
          : '';
  return `${step.object?.name ?? 'unit'} ${step.type}${detail === '' || detail === 'removed' ? '' : ` (${detail})`}`;
}

function check(rows: readonly Row[]): void {
  for (const [behaviour, before, after, expected, options] of rows)
    test(behaviour, () => {
      const steps = stepsOf(before, after, options);
      expect(
        steps
          .filter(({ type }) => type !== 'unchanged')
          .map(lineOf)
          .join(', '),
      ).toBe(expected);
    });
}

const [a, b, c, newA] = [settings('a'), settings('b'), settings('c'), settings('a', 'new')];
const fixed = (value: string, notes?: Record<string, string>): string =>
  `${settings('fixed', value, notes)}immutable: true\n`;
const invalid = manifest('v1', 'Service', 'bad');
const broken = workload('web', {
  container: { image: 'busybox', command: ['false'], readinessProbe: { tcpSocket: { port: 1 } } },
});
const KEEP = { 'helm.sh/resource-policy': 'keep' };
const config = (text: string): Texts => ({ '.kubelab/config.yaml': text });
const chart = (text: string): Texts => chartFiles('app', text);

describe('Argo CD', () => {
  const app = (text: string | Texts, syncOptions: readonly string[] = [], spec: object = {}): Texts => ({
    'root/app.yaml': argoText(
      'app',
      { path: 'app' },
      { syncPolicy: { automated: { prune: true }, syncOptions }, ...spec },
    ),
    ...(typeof text === 'string' ? { 'app/all.yaml': text } : text),
  });
  const note = (key: string, value: string): Record<string, string> => ({ [`argocd.argoproj.io/${key}`]: value });
  const option = (name: string, value: string): string => settings(name, 'a', note('sync-options', value));
  const wave = (name: string, number: number): string => settings(name, 'a', note('sync-wave', String(number)));
  const hook = (script: string): string => task('migrate', script, note('hook', 'PreSync'));
  const finalized = (files: Texts): Texts => ({
    ...files,
    'root/app.yaml':
      files['root/app.yaml']?.replace(
        'metadata:',
        'metadata:\n  finalizers: [resources-finalizer.argocd.argoproj.io]',
      ) ?? '',
  });
  const ignoring = (text: string, rule: object): Texts =>
    app(text, ['RespectIgnoreDifferences=true'], { ignoreDifferences: [{ kind: 'ConfigMap', ...rule }] });
  const replaced = option('b', 'Force=true,Replace=true');
  const installHook = settings('b', 'a', { 'helm.sh/hook': 'post-install' });
  const boat = manifest('example.com/v1', 'Boat', 'ferry');
  check([
    ['prunes nothing by default', app(a + b), app(a, [], { syncPolicy: {} }), 'b left behind (no pruning)'],
    ['prunes before it applies', app(a + b), app(a + c), 'b deleted, c created'],
    ['prunes last on request', app(a + b), app(a + c, ['PruneLast=true']), 'c created, b deleted'],
    ['prunes waves in reverse', app(a + wave('b', 1) + wave('c', 2)), app(a), 'c deleted, b deleted'],
    [
      "respects Prune=false, but not Helm's keep",
      app(a + option('b', 'Prune=false') + settings('c', 'a', KEEP)),
      app(a),
      'b left behind (protected), c deleted',
    ],
    [
      'leaves a confirmation to the user',
      app(a + option('b', 'Prune=confirm')),
      app(a),
      'b not judged (Prune=confirm)',
    ],
    [
      "does not wait for an operator's finalizer",
      app(boatDefinition('example.com') + boat.replace('metadata:', 'metadata:\n  finalizers: [example.com/dock]')),
      app(boatDefinition('example.com') + wave('c', 1)),
      'ferry deleted, c created',
    ],
    ['prunes no CRD', app(a + boatDefinition('example.com')), app(a), 'boats.example.com left behind (crds)'],
    ['does not prune everything', app(chart(a)), app(chart('')), 'a left behind (emptied)'],
    [
      'keeps the namespace that it has created',
      app(a, ['CreateNamespace=true'], { destination: { namespace: 'x' } }),
      app(newA, [], { destination: { namespace: 'x' } }),
      'a updated',
    ],
    [
      'fails halfway',
      app(fixed('1') + b),
      app(fixed('2') + settings('z') + wave('c', 1)),
      'b deleted, fixed rejected, z created, c not applied (earlier failure)',
    ],
    [
      'applies nothing beside an unknown kind',
      app(a),
      app(newA + boat),
      'ferry rejected, a not applied (earlier failure)',
    ],
    [
      'applies a CRD with its objects',
      app(a),
      app(a + boat + boatDefinition('example.com')),
      'boats.example.com created, ferry created',
    ],
    [
      'waits for health between waves',
      app(a),
      app(a + broken + wave('c', 1)),
      'web created, web not ready, c not applied (earlier failure)',
    ],
    [
      'creates a changed hook again',
      app(a + hook('true')),
      app(newA + hook('echo')),
      'migrate hook (PreSync succeeded), a updated',
    ],
    [
      'stops at a failed hook',
      app(a),
      app(newA + hook('false') + settings('b', 'a', note('hook', 'SyncFail'))),
      'migrate hook (PreSync failed), a not applied (earlier failure), b hook (SyncFail succeeded)',
    ],
    [
      'goes on after an excused hook',
      app(a),
      app(newA + hook('false')),
      'migrate hook (PreSync excused), a updated',
      { excuses: () => true },
    ],
    [
      "runs Helm's install hooks in every sync",
      app(chart(a + installHook)),
      app(chart(newA + installHook)),
      'a updated, b hook (PostSync succeeded)',
    ],
    ['has no lookup', app(chart(password({ keeps: true }))), app(chart(password({ keeps: true }))), 'login updated'],
    ['cannot replace an immutable field', app(fixed('1')), app(fixed('2'), ['Replace=true']), 'fixed rejected'],
    [
      'recreates in every sync with Force and Replace',
      app(a + replaced),
      app(newA + replaced),
      'a updated, b recreated',
    ],
    ['does not sync without a difference', app(a + replaced), app(a + replaced), ''],
    [
      'syncs only differences on request',
      app(a + replaced),
      app(newA + replaced, ['ApplyOutOfSyncOnly=true']),
      'a updated',
    ],
    [
      'rejects an unknown field only on the server',
      app(a + b),
      app(`${newA}typo: 1\n${option('b', 'ServerSideApply=true')}typo: 1\n`),
      'a updated, b rejected',
    ],
    [
      'ignores an unknown sync option',
      app(a + b),
      app(newA + option('b', 'Future=true'), ['Past=true']),
      'a updated, b updated',
    ],
    [
      'skips an ignored change',
      app(a),
      ignoring(newA + b, { jsonPointers: ['/data'] }),
      'a not applied (ignored fields), b created',
    ],
    [
      'keeps an ignored field in a write',
      app(fixed('1')),
      ignoring(fixed('2', KEEP), { jqPathExpressions: ['.["data"]'] }),
      'fixed updated',
    ],
    [
      'ignores by a pattern and a namespace',
      app(a),
      ignoring(newA, { kind: 'Config*', namespace: 'default', jsonPointers: ['/data'] }),
      'a not applied (ignored fields)',
    ],
    [
      'ignores nothing in another group',
      app(a),
      ignoring(newA, { group: 'apps', jsonPointers: ['/data'] }),
      'a updated',
    ],
    [
      'judges only what a filter of jq cannot reach',
      app(a + b),
      ignoring(newA + settings('b', 'a', KEEP), { jqPathExpressions: ['.data | select(.x)'] }),
      'a not judged (ignoreDifferences), b updated',
    ],
    ['leaves the objects of a removed Application', app(a), {}, 'a left behind (unit removed)'],
    [
      'deletes them with the finalizer',
      finalized(app(a + settings('b', 'a', KEEP))),
      {},
      'a deleted (unit removed), b left behind (protected)',
    ],
  ]);

  const binding = (name: string): string =>
    manifest('rbac.authorization.k8s.io/v1', 'RoleBinding', 'read', {
      roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: 'Role', name },
    });
  const hooked = (text: string, event: string): string =>
    text.replace('metadata:', `metadata:\n  annotations: {argocd.argoproj.io/hook: ${event}}`);
  const child = (options = 'Validate=true'): string =>
    argoText('child', { path: 'inner' }).replace(
      'metadata:',
      `metadata:\n  finalizers: [resources-finalizer.argocd.argoproj.io]\n  annotations: {argocd.argoproj.io/sync-options: ${options}}`,
    );
  const set = (ids: readonly string[], syncPolicy = {}, finalizers: readonly string[] = []): string =>
    manifest('argoproj.io/v1alpha1', 'ApplicationSet', 'all', {
      spec: {
        syncPolicy,
        generators: [{ list: { elements: ids.map((id) => ({ id })) } }],
        template: { metadata: { name: '{{id}}', finalizers }, spec: { source: { repoURL: 'shop', path: '{{id}}' } } },
      },
    });
  const inner = (files: Texts): Texts => ({ ...files, 'inner/all.yaml': b });
  const keeping = { applicationsSync: 'create-update' };
  const [kept, deleted] = ['b left behind (unit removed)', 'b deleted (unit removed)'];
  check([
    ['recreates a binding with a new role', app(binding('a')), app(binding('b')), 'read recreated'],
    ['cannot do so on the server', app(binding('a')), app(binding('b'), ['ServerSideApply=true']), 'read rejected'],
    ['counts no hook as a remaining object', app(a + installHook), app(installHook), 'a left behind (emptied)'],
    ['does not prune its last child', inner(app(chart(child()))), app(chart('')), kept],
    ['cascades to a child with Prune=false', inner(finalized(app(child('Prune=false')))), {}, deleted],
    ['does not cascade to one with Delete=false', inner(finalized(app(child('Delete=false')))), {}, kept],
    [
      'ignores PruneLast in a cascade',
      finalized(app(option('b', 'PruneLast=true') + c)),
      {},
      `${deleted}, c deleted (unit removed)`,
    ],
    ['adds no finalizer beside another', inner(app(set(['inner'], {}, ['x.io/y']))), app(set([])), kept],
    ["respects an ApplicationSet's policy", inner(app(set(['inner'], keeping))), app(set([], keeping)), kept],
    ['but not when the set is deleted', inner(app(a + set(['inner'], keeping))), app(a), deleted],
    ['keeps a set that nothing prunes', inner(app(a + set(['inner']))), app(a, [], { syncPolicy: {} }), kept],
    [
      'runs deletion hooks without the finalizer',
      app(b + hooked(c, 'PostDelete')),
      {},
      `${kept}, c hook (PostDelete succeeded)`,
    ],
    [
      'checks the kinds of hooks',
      app(a),
      app(newA + hooked(boat, 'PostSync')),
      'ferry rejected, a not applied (earlier failure)',
    ],
    [
      'accepts a CRD from a hook',
      app(a),
      app(a + boat + hooked(boatDefinition('example.com'), 'PreSync')),
      'boats.example.com hook (PreSync succeeded), ferry created',
    ],
    [
      'awaits a last wave with a hook',
      app(wave('a', -1)),
      app(wave('a', -1) + broken + hooked(c, 'Sync')),
      'web created, c hook (Sync succeeded), web not ready',
    ],
  ]);

  test('deletes hooks by the result of the whole sync', () => {
    const hooks = ['Succeeded', 'Failed'].map((end) =>
      settings(end.toLowerCase(), 'a', {
        ...note('hook', 'PreSync,SyncFail'),
        ...note('hook-delete-policy', `Hook${end}`),
      }),
    );
    const steps = stepsOf({}, app(invalid + hooks.join('')));
    expect(steps.flatMap((step) => (step.type === 'hook' && step.before ? [step.object?.name] : []))).toEqual([
      'succeeded',
    ]);
  });

  test.each([
    ['', 'Foreground'],
    ['/background', 'Background'],
  ])('cascades as the finalizer with "%s" says, and not as it prunes', (suffix, propagation) => {
    const files = finalized(app(a, ['PrunePropagationPolicy=orphan']));
    const deletion = vi.spyOn(Writer.prototype, 'delete');
    stepsOf({ ...files, 'root/app.yaml': files['root/app.yaml']?.replace('.io]', `.io${suffix}]`) ?? '' }, {});
    const policies = deletion.mock.calls.map(([, policy]) => policy);
    deletion.mockRestore();
    expect(policies).toEqual([propagation]);
  });

  test('lets 2 seconds pass between waves', () => {
    const [first, second] = stepsOf({}, app(a + wave('b', 1)));
    expect(Math.floor(((second?.atUs ?? 0) - (first?.atUs ?? 0)) / 1e6)).toBe(2);
  });
});

describe('a Flux Kustomization', () => {
  const unit = (text: string, spec: object = {}, name = 'app'): Texts => ({
    [`cluster/${name}.yaml`]: fluxText(name, name, spec),
    [`${name}/all.yaml`]: text,
  });
  const two = (first: string, second: string, own: object = {}, other: object = {}): Texts => ({
    ...unit(first, own),
    ...unit(second, other, 'other'),
  });
  const note = (key: string, value: string): Record<string, string> => ({
    [`kustomize.toolkit.fluxcd.io/${key}`]: value,
  });
  const nested = (child: string, spec: object = {}): Texts => ({
    ...unit(a + (child && fluxText(child, 'inner')), spec),
    ...(child && { 'inner/all.yaml': b }),
  });
  const afterApp = { dependsOn: [{ name: 'app' }] };
  const secret = (stringData: object): string => manifest('v1', 'Secret', 'login', { stringData });
  check([
    ['applies, prunes, and then waits', unit(b), unit(broken, { wait: true }), 'web created, b deleted, web not ready'],
    ['prunes only on request', unit(a + b), unit(a, { prune: false }), 'b left behind (no pruning)'],
    [
      'respects prune: disabled',
      unit(a + settings('b', 'a', note('prune', 'disabled'))),
      unit(a),
      'b left behind (protected)',
    ],
    [
      'applies nothing of a stage with a rejection',
      unit(a + b),
      unit(newA + invalid + manifest('v1', 'Namespace', 'x')),
      'x created, bad rejected, a not applied (earlier failure), b not applied (earlier failure)',
    ],
    [
      'is not stopped by a mistake of both versions',
      unit(a + invalid),
      unit(newA + invalid),
      'bad rejected, a updated',
    ],
    [
      'forces only what is rejected, also claims',
      unit(a + claim('data')),
      unit(newA + claim('data', claimSpec('1Gi', 'fast')), { force: true }),
      'a updated, data recreated',
    ],
    [
      'loses a forced object if its stage fails',
      unit(fixed('1')),
      unit(fixed('2', note('force', 'Enabled')) + invalid),
      'bad rejected, fixed deleted (forced)',
    ],
    [
      'skips objects by their annotation',
      unit(a),
      unit(
        settings('a', 'new', note('ssa', 'IfNotPresent')) +
          settings('b', 'a', note('ssa', 'Ignore')) +
          settings('c', 'a', note('ssa', 'IfNotPresent')),
      ),
      'a not applied (ignored), b not applied (ignored), c created',
    ],
    [
      'drops unknown fields, and removed keys of stringData',
      unit(a + secret({ p: 'p', q: 'q' })),
      unit(`${a}typo: 1\n${secret({ p: 'p' })}`),
      'login updated',
    ],
    [
      'does nothing while suspended',
      unit(a + b),
      unit(newA, { suspend: true }),
      'a not applied (suspended), b not applied (suspended)',
    ],
    [
      'waits for its dependency',
      two(b, a),
      two(b + invalid, newA, {}, afterApp),
      'bad rejected, a not applied (dependency)',
    ],
    [
      'waits for a suspended dependency',
      two(b, a),
      two(b, newA, { suspend: true }, afterApp),
      'a not applied (dependency)',
    ],
    [
      'protects through commonMetadata',
      unit(a + b, { commonMetadata: { annotations: note('prune', 'disabled') } }),
      unit(a),
      'a updated, b left behind (protected)',
    ],
    ['may delete an object that moves', two(a, b + c), two(a + b, c), 'b deleted, b created'],
    ['keeps it if the new owner comes first', two(a, b + c), two(a + b, c, {}, afterApp), ''],
    ['deletes its objects when it is renamed', nested('one'), nested('two'), 'b deleted (unit removed), b created'],
    ['stays if its parent does not prune', nested('one'), nested('', { prune: false }), 'b left behind (unit removed)'],
    ['respects deletionPolicy', unit(a, { deletionPolicy: 'Orphan' }), {}, 'a left behind (unit removed)'],
    [
      'judges nothing with an unknown option',
      unit(a + b + c),
      unit(newA + c, { future: true }),
      'a not judged (spec.future), b not judged (spec.future)',
    ],
  ]);
});

describe('a Flux HelmRelease', () => {
  const source = { spec: { chart: 'app', sourceRef: { kind: 'GitRepository', name: 'flux-system' } } };
  const release = (text: string, spec: object = {}, more: Texts = {}): Texts => ({
    'cluster/app.yaml': manifest('helm.toolkit.fluxcd.io/v2', 'HelmRelease', 'app', {
      spec: { chart: source, ...spec },
    }),
    ...chart(text),
    ...more,
  });
  const crds = (...fields: string[]): Texts => ({ 'app/crds/a.yaml': boatDefinition('example.com', fields) });
  check([
    [
      'prunes before it waits, and does not roll back',
      release(b),
      release(broken),
      'web created, b deleted, web not ready',
    ],
    [
      'rolls back with retries',
      release(b),
      release(broken, { upgrade: { remediation: { retries: 1 } } }),
      'web created, b deleted, web not ready, b created, web deleted (rolled back)',
    ],
    ...[false, true].map((disableHooks): Row => {
      const hook = settings('b', 'a', { 'helm.sh/hook': 'pre-rollback' });
      return [
        `rolls back with rollback.disableHooks: ${disableHooks}`,
        release(fixed('1') + hook),
        release(fixed('2') + hook, {
          upgrade: { remediation: { retries: 1 }, disableHooks: !disableHooks },
          rollback: { disableHooks },
        }),
        disableHooks ? 'fixed rejected' : 'fixed rejected, b hook (pre-rollback succeeded)',
      ];
    }),
    [
      'uninstalls first for a new release name',
      release(a),
      release(a, { releaseName: 'other' }),
      'a deleted (unit removed), a created',
    ],
    [
      'uninstalls first for a new chart name',
      release(a),
      release(a, {}, { 'app/Chart.yaml': 'apiVersion: v2\nname: other\nversion: 1.0.0' }),
      'a deleted (unit removed), a created',
    ],
    ['installs with the options of install', {}, release(broken, { install: { disableWait: true } }), 'web created'],
    [
      'and not with those of upgrade',
      {},
      release(broken, { upgrade: { disableWait: true } }),
      'web created, web not ready',
    ],
    [
      'uninstalls with the options of uninstall',
      release(a + settings('b', 'a', { 'helm.sh/hook': 'pre-delete' }), { uninstall: { disableHooks: true } }),
      {},
      'a deleted (unit removed)',
    ],
    [
      'uninstalls between two attempts',
      release(fixed('1')),
      release(fixed('2'), {
        upgrade: { remediation: { retries: 1, strategy: 'uninstall', remediateLastFailure: false } },
      }),
      'fixed rejected, fixed deleted (rolled back)',
    ],
    [
      'uninstalls what its parent has taken over',
      { ...release(a), 'top.yaml': fluxText('top', 'cluster') },
      { 'cluster/a.yaml': a, 'top.yaml': fluxText('top', 'cluster') },
      'a deleted (unit removed)',
    ],
    [
      'does not upgrade for a new timeout',
      release(password({ keeps: false })),
      release(password({ keeps: false }), { timeout: '9m' }),
      '',
    ],
    [
      'upgrades for any new value',
      release(password({ keeps: false })),
      release(password({ keeps: false }), { values: { unused: 1 } }),
      'login updated',
    ],
    ['adds commonMetadata', release(a), release(a, { commonMetadata: { labels: { a: 'b' } } }), 'a updated'],
    ['updates crds/ by default', release(a, {}, crds('p')), release(a, {}, crds('q')), 'boats.example.com updated'],
    [
      'ignores skipCRDs',
      {},
      release(a, { install: { skipCRDs: true } }, crds('p')),
      'boats.example.com created, a created',
    ],
    ['ignores force', release(fixed('1')), release(fixed('2'), { upgrade: { force: true } }), 'fixed rejected'],
    [
      'skips crds/ on request',
      release(a, {}, crds('p')),
      release(a, { upgrade: { crds: 'Skip' } }, crds('q')),
      'boats.example.com not applied (crds)',
    ],
    [
      'upgrades crds/ on request',
      release(a, {}, crds('p')),
      release(a, { upgrade: { crds: 'CreateReplace' } }, crds('q')),
      'boats.example.com updated',
    ],
    ["continues helm's release", chart(b + password({ keeps: true })), release(password({ keeps: true })), 'b deleted'],
    [
      'judges nothing behind a post-renderer',
      release(a),
      release(newA, { postRenderers: [{ kustomize: {} }] }),
      'a not judged (spec.postRenderers)',
    ],
  ]);
});

describe('kubectl and Helm', () => {
  const stuck = task('migrate', 'sleep 9999', { 'helm.sh/hook': 'pre-install' });
  const once = (value: string): string => settings('b', value, { 'helm.sh/hook': 'pre-install' });
  check([
    ['an object may move to another file', { 'a.yaml': a + b }, { 'b.yaml': a }, 'b left behind (no pruning)'],
    ["Helm refuses kubectl's object", { 'a.yaml': a }, chart(a + b), 'a rejected, b not applied (earlier failure)'],
    ['a removed chart stays installed', chart(a), {}, 'a left behind (unit removed)'],
    [
      'a broken old version is installed as far as possible',
      chart(stuck + invalid + a + b),
      chart(stuck + newA),
      'a updated, b deleted',
    ],
    ['a chart that does not render deletes nothing', chart(a), chart('{{ nosuch }}'), 'unit rejected'],
    ['an upgrade runs no install hook', chart(once('1')), chart(once('2')), 'b not applied (install hook)'],
    ['an object that the caller leaves out is not pruned', chart(a), chart(newA), '', { adapt: () => undefined }],
    [
      'Helm 4 keeps the method of Helm 3',
      { ...chart(a), ...config('tool: helm3') },
      chart(`${newA}typo: 1\n`),
      'a updated',
    ],
    [
      'the config can name a tool that prunes',
      { 'a.yaml': a + b, ...config('tool: flux') },
      { 'a.yaml': a, ...config('tool: flux') },
      'b deleted',
    ],
    [
      'an unknown flag makes the changes not judged',
      { 'a.yaml': a, 'b.yaml': b },
      { 'a.yaml': a, ...config('tool: kubectl --prune') },
      'b not judged (--prune)',
    ],
  ]);

  test('an unknown flag hides nothing from a first installation', () => {
    const cluster = bootedCluster({ workers: 1 });
    const release = releaseOf(projectWith({ 'a.yaml': a + invalid, ...config('tool: kubectl --prune') }));
    expect(new Installer(new ClusterApi(cluster), cluster).deliver(release).map(lineOf)).toEqual([
      'a created',
      'bad rejected',
    ]);
  });

  test("the flag wins over an application's tool, and that over the project's", () => {
    const files = {
      ...chart(a),
      'plain/b.yaml': b,
      ...config('tool: argocd\napplications: [{path: app, tool: helm3}, {path: plain}]'),
    };
    const tools = (request = {}): unknown =>
      releaseOf(projectWith(files, request))
        .parts.map(({ source }) => deliveryOf(source).tool)
        .sort();
    expect(tools()).toEqual(['argocd', 'helm3']);
    expect(tools({ tool: 'flux' })).toEqual(['flux', 'flux-helm']);
    expect(projectWith(config('tool: kapp')).errors.join()).toContain('tool: must be one of kubectl, helm3');
  });
});
