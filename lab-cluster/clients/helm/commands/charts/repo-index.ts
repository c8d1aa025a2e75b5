// `helm repo index`: writes the index.yaml that turns a folder of packed charts into a repository. Models
// pkg/repo/v1/index.go.
import { structJsonText } from '../../../../api/shared/go/go-values.ts';
import { isPlainObject } from '../../../../api/shared/object/plain-object.ts';
import { readYaml } from '../../../../api/shared/yaml/yaml-reader.ts';
import { yamlText } from '../../../../api/shared/yaml/yaml-text.ts';
import { hexOf } from '../../../../base/text/byte-text.ts';
import { digestOf } from '../../../../base/text/digest.ts';
import { fail } from '../../../kubectl/cli/errors.ts';
import { readBytes } from '../../../kubectl/cli/files.ts';
import { loadChart } from '../../chart/load-chart.ts';
import { defineHelmCommand } from '../../cli/command.ts';
import type { HelmContext } from '../../cli/context.ts';
import { compareVersions, parseVersion } from '../../functions/semver/version.ts';
import { timestampOf } from '../../repository/chart-lock.ts';

interface Entry {
  readonly name: string;
  readonly version: string;
}

export const repoIndex = defineHelmCommand({
  name: 'index',
  summary: 'Write the index.yaml of a folder with packed charts',
  usage: '[DIR] [flags]',
  argumentCount: [1, 1],
  flags: {
    json: { type: 'boolean', help: 'Write JSON instead of YAML.' },
    merge: { type: 'string', help: 'An earlier index, whose other versions stay in the new one.' },
    url: { type: 'string', help: 'The address under which the folder will be served.' },
  },
  *run(ctx, { args: [typed = ''], flags }) {
    const folder = ctx.absolute(typed);
    const generated = timestampOf(ctx.dateMs);
    const names = ctx.files.names(folder) ?? fail(`open ${folder}/index.yaml: no such file or directory`);
    const below = names.flatMap((name) =>
      (ctx.files.names(`${folder}/${name}`) ?? []).map((inner) => `${name}/${inner}`),
    );
    const packed = [...names, ...below].flatMap((name) => {
      const loaded = name.endsWith('.tgz') ? loadChart(ctx.files, `${folder}/${name}`) : undefined;
      if (loaded?.ok !== true) return [];
      const digest = hexOf(digestOf('sha256', readBytes(ctx.process, `${folder}/${name}`)));
      const urls = [flags.url === '' ? name : `${flags.url.replace(/\/$/, '')}/${name}`];
      return [{ ...loaded.chart.metadata, urls, created: generated, digest }];
    });
    const earlier = earlierEntries(ctx, flags.merge).filter(
      (old) => !packed.some(({ name, version }) => name === old.name && version === old.version),
    );
    const entries = new Map<string, Entry[]>();
    for (const entry of [...packed, ...earlier].sort(newestFirst))
      entries.set(entry.name, [...(entries.get(entry.name) ?? []), entry]);
    const index = {
      apiVersion: 'v1',
      generated,
      entries: Object.fromEntries([...entries].sort(([one], [other]) => (one < other ? -1 : 1))),
    };
    ctx.writeFile(`${folder}/index.yaml`, flags.json ? structJsonText(index, 2) : yamlText(index));
  },
});

function earlierEntries(ctx: HelmContext, path: string): readonly Entry[] {
  const read = readYaml((path === '' ? undefined : ctx.files.text(ctx.absolute(path))) ?? '');
  if (!read.ok)
    return fail(`merge failed: error loading ${path}: error converting YAML to JSON: yaml: ${read.problem}`);
  const entries =
    isPlainObject(read.value) && isPlainObject(read.value.entries) ? Object.values(read.value.entries).flat() : [];
  return entries.filter(
    (entry): entry is Entry =>
      isPlainObject(entry) && typeof entry.name === 'string' && typeof entry.version === 'string',
  );
}

function newestFirst(one: Entry, other: Entry): number {
  const [first, second] = [parseVersion(one.version), parseVersion(other.version)];
  return typeof first === 'string' || typeof second === 'string' ? 0 : compareVersions(second, first);
}
