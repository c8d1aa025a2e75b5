// `helm template`: prints the objects of a chart, and installs nothing.
import type { Task } from '../../../../base/sim/sim.ts';
import { fail } from '../../../kubectl/cli/errors.ts';
import type { FlagValues } from '../../../kubectl/cli/flags.ts';
import { compileGlob } from '../../../../base/text/glob.ts';
import { defineHelmCommand } from '../../cli/command.ts';
import type { HelmContext } from '../../cli/context.ts';
import type { HelmFlags } from '../../cli/flags.ts';
import { checkLabels, checkName, objectsToInstall } from '../../release/install.ts';
import { problemOf } from '../../release/release-client.ts';
import { checkRendering, renderAlone, renderWithCluster } from '../../release/render-release.ts';
import { DEFAULT_CAPABILITIES } from '../../render/capabilities.ts';
import { manifestText, splitManifests } from '../../render/documents.ts';
import type { Capabilities, ChartDocument, ChartRendering } from '../../render/render-types.ts';
import { checkExclusive } from './action-flags.ts';
import { chartInput, chartOptions, nameAndChart, nameFlags, renderFlags } from './chart-command.ts';
import { clientOf } from './connection.ts';
import type { Release } from '../../../../api/shared/releases/release.ts';

const templateFlags = {
  'api-versions': { type: 'strings', short: 'a', help: 'More entries for .Capabilities.APIVersions.' },
  'dry-run': {
    ...renderFlags['dry-run'],
    default: 'client',
    values: ['client', 'server'],
    help: 'With server, the templates can read the cluster.',
  },
  'include-crds': { type: 'boolean', help: 'Also print the files of crds/.' },
  'is-upgrade': { type: 'boolean', help: 'Render as for an upgrade.' },
  'kube-version': { type: 'string', help: 'The version for .Capabilities.KubeVersion.' },
  'output-dir': { type: 'string', help: 'Write a file for each template into this folder.' },
  'release-name': { type: 'boolean', help: 'With --output-dir, write into a folder with the name of the release.' },
  'show-only': { type: 'array', short: 's', help: 'Print only this template, such as templates/service.yaml.' },
  'skip-tests': { type: 'boolean', help: 'Leave out the hooks that are tests.' },
  validate: {
    type: 'boolean',
    help: 'The old form of --dry-run=server.',
    deprecated: "use '--dry-run=server' instead",
  },
} as const satisfies HelmFlags;

type Flags = FlagValues<typeof templateFlags> & { readonly 'no-hooks': boolean };

export const template = defineHelmCommand({
  name: 'template',
  summary: 'Print the objects of a chart, and install nothing',
  usage: '[NAME] [CHART] [flags]',
  example: `
# Print all objects, with another value
helm template shop ./web --set replicaCount=2

# Print one template
helm template shop ./web --show-only templates/service.yaml`,
  flags: { ...renderFlags, ...nameFlags, ...templateFlags },
  argumentCount: [1, Infinity],
  *run(ctx, line) {
    const { args, flags, given } = line;
    checkExclusive(given, 'validate', 'dry-run');
    const options = yield* chartOptions(ctx, line);
    if (options.dryRun === 'none') fail(`invalid dry-run value ("${flags['dry-run']}"). Must be "server" or "client"`);
    const capabilities = capabilitiesOfFlags(flags, ctx.kube.release);
    const [name, chart] = nameAndChart(ctx, args, flags, 'release-name');
    const input = yield* chartInput(ctx, chart, flags);
    const client = clientOf(ctx);
    yield* checkName(client, name);
    const release = { name, namespace: client.namespace, isUpgrade: flags['is-upgrade'] };
    const usesCluster = options.dryRun === 'server' || flags.validate;
    const rendering = usesCluster
      ? yield* renderWithCluster(client, input, release)
      : renderAlone(client, input, { release, capabilities });
    const problem = yield* problemOf(checkRendering(client, rendering));
    if (problem !== undefined) {
      // The kind of the chart and its values are checked before there is any output to show.
      if (/^(library charts|chart dependencies processing|type mismatch on|values don't meet)/.test(problem))
        fail(problem);
      if (!ctx.globals.debug) fail(`${problem}\n\nUse --debug flag to render out invalid YAML`);
      yield* ctx.print(`${rawOutput(rendering).trim()}\n`);
      fail(problem);
    }
    checkLabels(options.labels);
    const takesOwnership = options.takesOwnership === true || flags['is-upgrade'];
    if (usesCluster)
      yield* objectsToInstall(
        client,
        { ...release, manifest: manifestText(rendering.documents) },
        { ...options, takesOwnership },
      );
    yield* flags['output-dir'] === '' ? ctx.print(outputOf(rendering, flags)) : writeFiles(ctx, name, rendering, flags);
  },
});

export function capabilitiesOfFlags(
  { 'kube-version': typed, 'api-versions': more }: Pick<Flags, 'kube-version' | 'api-versions'>,
  { minor }: Release,
): Capabilities {
  if (typed !== '' && !/^\s*v?(0|[1-9]\d*)(\.\d+)+/.test(typed))
    fail(`invalid kube version '${typed}': could not parse ${JSON.stringify(typed)} as version`);
  const kubeVersion = typed === '' ? `v${minor}.0` : typed.replace(/^\s*v?/, 'v');
  return { kubeVersion, apiVersions: [...DEFAULT_CAPABILITIES.apiVersions, ...more] };
}

/** The text of the templates as it is, so that the user sees why it is no valid YAML. */
function rawOutput({ outputs }: ChartRendering): string {
  const written = [...outputs].filter(([name, text]) => text.trim() !== '' && !name.endsWith('NOTES.txt'));
  return written.map(([name, text]) => `---\n# Source: ${name}\n${text}\n`).join('');
}

function partsOf(
  { crds, documents, hooks }: ChartRendering,
  flags: Flags,
): Record<'objects' | 'hooks', readonly ChartDocument[]> {
  return {
    objects: [...(flags['include-crds'] ? crds : []), ...documents],
    hooks: flags['no-hooks'] ? [] : hooks.filter(({ events }) => !flags['skip-tests'] || !events.includes('test')),
  };
}

function outputOf(rendering: ChartRendering, flags: Flags): string {
  const { objects, hooks } = partsOf(rendering, flags);
  const parts = `${manifestText(objects).trim()}\n${manifestText(hooks)}`;
  if (flags['show-only'].length === 0) return parts;
  const texts = splitManifests(parts);
  const shown = flags['show-only'].flatMap((pattern) => {
    const matches = compileGlob(pattern, 'filepath');
    const found = texts.filter((text) => matches?.(/^# Source: [^/]+\/(.+)/.exec(text)?.[1] ?? ''));
    return found.length > 0 ? found : fail(`could not find template ${pattern} in chart`);
  });
  return shown.map((text) => `---\n${text}\n`).join('');
}

function* writeFiles(ctx: HelmContext, name: string, rendering: ChartRendering, flags: Flags): Task<void> {
  const { objects, hooks } = partsOf(rendering, flags);
  const folder = flags['output-dir'].replace(/\/+$/, '') + (flags['release-name'] ? `/${name}` : '');
  const files = new Map<string, string>();
  for (const document of [...objects, ...hooks]) {
    const path = `${folder}/${document.template}`;
    files.set(path, (files.get(path) ?? '') + manifestText([document]));
    yield* ctx.print(`wrote ${path}\n`);
  }
  for (const [path, text] of files) ctx.writeFile(path, text);
  yield* ctx.print('\n');
}
