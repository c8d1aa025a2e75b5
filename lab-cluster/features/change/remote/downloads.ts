// Downloads both versions of the remote charts whose release changes, so that they run like charts of the repository.
import { deepEqual } from '../../../api/shared/object/equal-and-clone.ts';
import { loadHelm } from '../../../clients/helm/load-helm.ts';
import type { SourceFiles } from '../../../clients/rendering/rendering.ts';
import { titleOf } from '../../../manifests/application/object-names.ts';
import { grouped } from '../../../manifests/application/surroundings.ts';
import { downloadKey } from '../../../manifests/project/gitops/downloaded-chart.ts';
import { ownerName } from '../../../manifests/project/gitops/owner-facts.ts';
import type { ChangeRequest, ChangeSide, EnvironmentReport, SideLine } from '../change-types.ts';
import { ownerKey } from '../touched/members.ts';
import { Setting } from '../touched/owners/setting.ts';
import type { Touched } from '../touched/touched-types.ts';
import { touchedBy } from '../touched/touched.ts';
import { lineOf } from '../touched/unjudged/comparison.ts';
import type { Unjudged } from '../touched/unjudged/unjudged-types.ts';
import { type SideName, SIDES } from '../touched/versions.ts';
import { shortened } from '../watch/words.ts';
import { type ChartAddress, remoteChartsOf } from './chart-address.ts';

interface Wish {
  readonly side: SideName;
  readonly key: string;
  readonly title: string;
  readonly root: string;
  readonly place: Unjudged['place'];
  readonly address: ChartAddress;
}

interface Completed {
  readonly touched: Touched;
  /** Says which version a range has got. An archive is no file of the user, so its places lead to the release. */
  readonly amended: (report: EnvironmentReport) => EnvironmentReport;
}

const NOT_RENDERABLE = '--allow-downloads would not help: its source or some values cannot be read here.';

export async function withRemoteCharts(touched: Touched, request: ChangeRequest): Promise<Completed> {
  const { download } = request;
  const releases = download !== undefined && touched.unjudged.some(({ release }) => release) ? wishesIn(touched) : [];
  const offers = releases.flat().map(({ title }) => [title, 'To try it, add --allow-downloads.'] as const);
  if (typeof download !== 'function' || releases.length === 0)
    return { touched: withRemarks(touched, offers, download !== undefined), amended: (report) => report };
  await request.progress('downloading the charts');
  const addresses = [...new Map(releases.flat().map(({ address }) => [JSON.stringify(address), address])).values()];
  const fetching = loadHelm().namedArchives(addresses);
  let step = fetching.next();
  while (step.done !== true) step = fetching.next(await download(step.value));
  const results = step.value;
  const failures: [string, string][] = [];
  const found = releases.flatMap((wishes) => {
    const folder = releases.findIndex(([other]) => other?.key === wishes[0]?.key);
    const archives = wishes.flatMap((wish) => {
      const index = addresses.findIndex((each) => deepEqual(each, wish.address));
      const result = results[index] ?? '';
      if (typeof result !== 'string')
        return { ...wish, ...result, path: `${wish.root}/.kubelab/downloads/${folder}-${index}/${result.fileName}` };
      failures.push([wish.title, `It was not downloaded: ${shortened(result)}`]);
      return [];
    });
    // With only one version, all its objects would seem to come or go.
    return archives.length === wishes.length ? archives : [];
  });
  const archives = new Map(found.map(({ path, bytes }) => [path, bytes]));
  const completed = (given: ChangeSide, side: SideName): ChangeSide => ({
    request: {
      ...given.request,
      downloadedCharts: new Map(found.filter((each) => each.side === side).map(({ key, path }) => [key, path])),
    },
    files: withUnlisted(given.files, archives),
  });
  const again =
    found.length === 0 ? touched : touchedBy(completed(request.previous, 'before'), completed(request.next, 'after'));
  return { touched: withRemarks(again, failures), amended: (report) => withArchivesExplained(report, found, request) };
}

function withArchivesExplained(
  report: EnvironmentReport,
  found: readonly (Wish & { readonly path: string; readonly version: string })[],
  { showPath }: ChangeRequest,
): EnvironmentReport {
  const moved = <Item extends { readonly place?: SideLine | undefined }>(item: Item): Item => {
    const { place } = found.findLast(({ path }) => item.place?.file.startsWith(showPath(path, item.place.side))) ?? {};
    const side = place?.side === 'before' ? 'previous' : 'next';
    return place === undefined
      ? item
      : { ...item, place: { file: showPath(place.path, side), line: place.line, side } };
  };
  const ranges = found
    .filter(({ address, version }) => address.version.replace(/^v/, '') !== version.replace(/^v/, ''))
    .map(({ title, version }) => `${title} has version ${version} of its chart, today's newest in its range.`);
  return {
    ...report,
    effects: report.effects.map(moved),
    notJudged: report.notJudged.map(moved),
    assumptions: [...report.assumptions, ...new Set(ranges)],
  };
}

/** For each release that can be downloaded: one wish for each version that has it. */
function wishesIn({ versions, unjudged }: Touched): readonly (readonly Wish[])[] {
  const charts = SIDES.flatMap((side) => {
    const [setting, { owners, root }] = [new Setting(versions[side]), versions[side].project];
    return owners.flatMap((owner) => {
      const [{ object }, title] = [owner, titleOf(ownerName(owner))];
      const changes = unjudged.filter(({ release }) => release === title);
      if (changes.length === 0) return [];
      const place =
        changes.find((each) => each.place?.path === object.file.path)?.place ??
        lineOf(versions[side], object.placeOf('kind'));
      return remoteChartsOf(owner, setting).map(({ source, address }) => ({
        release: ownerKey(versions[side], owner),
        wish: address && { side, title, address, root, place, key: downloadKey(object, source) },
      }));
    });
  });
  // The sources of one Application are pruned together.
  const releases = [...grouped(charts, ({ release }) => [release]).values()].map((same) =>
    same.map(({ wish }) => wish),
  );
  const all = releases.flatMap((wishes) => (wishes.every((each) => each !== undefined) ? [wishes] : []));
  // Two environments can give one HelmRelease different sources.
  const isClear = (wish: Wish): boolean =>
    all
      .flat()
      .every(({ side, key, address }) => side !== wish.side || key !== wish.key || deepEqual(address, wish.address));
  return all.filter((wishes) => wishes.every(isClear));
}

function withRemarks(
  touched: Touched,
  remarks: readonly (readonly [release: string, sentence: string])[],
  mayDownload = true,
): Touched {
  const unjudged = touched.unjudged.map((each) => {
    const remark = remarks.find(([release]) => release === each.release)?.[1] ?? NOT_RENDERABLE;
    return each.release === undefined || !mayDownload ? each : { ...each, text: `${each.text} ${remark}` };
  });
  return { ...touched, unjudged };
}

/** No folder lists the archives, so they are not taken for applications of their own. */
function withUnlisted(files: SourceFiles, archives: ReadonlyMap<string, Uint8Array>): SourceFiles {
  return {
    text: (path) => files.text(path),
    bytes: (path) => archives.get(path) ?? files.bytes(path),
    names: (folder) => files.names(folder),
    realPath: (path) => files.realPath?.(path),
  };
}
