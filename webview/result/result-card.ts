// What the card lists below a result's sentence: address, mistakes, questions, warnings, needs, and what we assume. In
// a low card, whatever needs the user comes before the address.
import { html, nothing, type TemplateResult } from 'lit';
import { listed, upperFirst } from '../../lab-cluster/base/text/phrases.ts';
import type { LineEdit, ProjectResult, ResultAddress, ResultFinding } from '../../lab-cluster/pictures/result-types.ts';
import { realCommandsFold } from '../elements/real-commands.ts';
import { marked, prose, withNames } from '../explanation/inspector-parts.ts';
import type { FolderResult } from '../protocol.ts';
import type { Conductor } from '../store/conductor.ts';
import { begun } from '../store/format.ts';
import type { Notice } from '../stories/notices/notice.ts';
import { type IconName, icon } from '../theme/icons.ts';
import { lineLink, reportButton, reportPart, rich } from './report-parts.ts';

export interface ResultContext {
  readonly conductor: Conductor;
  /** The problems of the running cluster that no finding names. */
  readonly others: readonly Notice[];
  /** What Open is waiting for. */
  readonly waiting: string | undefined;
  /** The card stands beside the picture, and so has its whole height. */
  readonly isTall: boolean;
}

const SIGNS: Readonly<Record<ResultFinding['type'], IconName>> = {
  mistake: 'broken',
  limit: 'half',
  warning: 'warning',
};
const MAX_OTHER_ADDRESSES = 4;
const MAX_OTHER_PROBLEMS = 5;
/** A larger edit would push the rest of the result out of sight. */
const MAX_SHOWN_LINES = 3;
const MAX_LINE_LENGTH = 48;
/** A longer beginning of a finding reads as a sentence, not as its heading. */
const MAX_HEADING = 90;

export function resultBody(folder: FolderResult, context: ResultContext): unknown {
  const { state, isDeleted, command } = folder;
  const isOutdated = folder.isOutdated || folder.isOvertaken === true;
  if (isDeleted) return againRow('Apply the folder again to bring it back.', context.conductor);
  const before = folder.isOutdated ? 'the files as they were' : 'the cluster as it was';
  const again = isOutdated ? againRow(`This result is for ${before} before.`, context.conductor) : nothing;
  if (state.type === 'checking') return again;
  if (state.type === 'untried')
    return html`${again}<p class="report-lead report-quiet">${prose(state.reason)}</p>${otherParts(context)}`;
  const { result } = state;
  const { findings } = result;
  const isSettled = findings.every(({ type }) => type === 'warning');
  const findingsOf = (isWanted: (type: ResultFinding['type']) => boolean) =>
    findings.map((finding, index) =>
      isWanted(finding.type) ? findingPart(finding, index, isOutdated, context.conductor) : nothing,
    );
  const isShort = !context.isTall && findings.length + context.others.length > 0;
  const same = html`<p><code>${command}</code> runs the same check in a terminal.</p>`;
  const addresses = addressRows(result.addresses, isSettled && !isOutdated, context);
  const isAddressFirst = isSettled || context.isTall;
  return html`${again}${isAddressFirst ? addresses : nothing}
    ${findingsOf((type) => type === 'mistake')}${otherParts(context)}${findingsOf((type) => type !== 'mistake')}
    ${isAddressFirst ? nothing : addresses}
    ${needsPart(result, isShort)}${isOutdated ? nothing : commandsPart(result, context.conductor)}${assumedPart(result)}${isShort || isOutdated ? nothing : reportPart('terminal', same, 'quiet')}`;
}

function againRow(text: string, conductor: Conductor): TemplateResult {
  const button = reportButton('Apply again', true, () => conductor.actOnResult({ do: 'applyAgain' }));
  return html`<div class="report-box"><p>${text}</p>${button}</div>`;
}

function addressRows(
  [main, ...rest]: readonly ResultAddress[],
  isMain: boolean,
  { conductor, waiting }: ResultContext,
): unknown {
  if (main === undefined) return nothing;
  const open = ({ entrance }: ResultAddress) => conductor.enter(entrance.object, 'openApp', entrance);
  const others = rest.filter(({ isBroken }) => !isBroken).slice(0, MAX_OTHER_ADDRESSES);
  const link = (address: ResultAddress) =>
    html`<button class="link" @click=${() => open(address)}>${address.text}${address.note && ` (${address.note})`}</button>`;
  return html`<div class="report-box">${icon(waiting === undefined ? 'globe' : 'clock')}
      <p><code class="report-address">${main.text}</code> <span class="report-quiet">${main.note && `(${main.note})`}</span></p>
      ${reportButton('Open', isMain, () => open(main))}</div>
    ${waiting === undefined ? nothing : html`<p class="report-also report-quiet" role="status">${waiting} We’ll open it then.</p>`}
    ${others.length === 0 ? nothing : html`<p class="report-also"><span class="report-quiet">Also</span>${others.map(link)}</p>`}`;
}

function findingPart(finding: ResultFinding, index: number, isOutdated: boolean, conductor: Conductor): TemplateResult {
  const { type, text, advice, places, fix, need } = finding;
  const colon = text.indexOf(': ');
  const [heading, rest] =
    colon > 0 && colon <= MAX_HEADING ? [text.slice(0, colon), text.slice(colon + 2)] : ['', text];
  const showLine = (place: number) => () => conductor.actOnResult({ do: 'showLine', finding: index, place });
  const links = places.map(({ file, line }, place) => lineLink(`${file}:${line}`, showLine(place)));
  const isFirst = index === 0 && type !== 'warning' && !isOutdated;
  const repair = (): unknown => {
    if (fix !== undefined && !isOutdated) {
      const button = reportButton('Fix and apply', isFirst, () => conductor.actOnResult({ do: 'fix', finding: index }));
      return html`<div class="report-box"><p>${prose(fix.title)}${changedLines(fix)}</p>${button}</div>`;
    }
    if (need !== undefined && !isOutdated) {
      const button = reportButton('My cluster has it', isFirst, () =>
        conductor.actOnResult({ do: 'confirm', finding: index }),
      );
      return html`<div class="report-box"><p>${prose(advice)}</p>${button}</div>`;
    }
    if (!isFirst || places.length === 0) return advice === '' ? nothing : html`<p>${prose(advice)}</p>`;
    const todo = prose(advice || `${type === 'mistake' ? 'Correct' : 'Check'} the line, and apply the folder again`);
    return html`<div class="report-box"><p>${todo}</p>${reportButton('Go to line', true, showLine(0))}</div>`;
  };
  const cause = html`<p>${prose(
    begun(
      rest,
      finding.objects.map(({ kind, name }) => `${kind}/${name}`),
    ),
  )}</p>`;
  const first = heading === '' ? cause : html`<h2>${withNames(heading)}</h2>`;
  const body = html`<div class="report-row">${first}${links}</div>${heading === '' ? nothing : cause}${repair()}`;
  return reportPart(SIGNS[type], body, type);
}

function changedLines({ before, after }: LineEdit): unknown {
  const added = after.filter((line) => !before.includes(line));
  const lines = added.length > 0 ? added : before.filter((line) => !after.includes(line));
  if (lines.length > MAX_SHOWN_LINES || lines.some((line) => line.trim().length > MAX_LINE_LENGTH)) return nothing;
  return lines.map((line) =>
    added.length > 0 ? html`<ins><code>${line.trim()}</code></ins>` : html`<del><code>${line.trim()}</code></del>`,
  );
}

function otherParts({ others, conductor }: ResultContext): unknown {
  return others.slice(0, MAX_OTHER_PROBLEMS).map(({ text, object }) => {
    const link =
      object === ''
        ? nothing
        : html`<button class="link report-line" @click=${() => conductor.explain(object)}>Why?</button>`;
    return reportPart('broken', html`<div class="report-row"><p>${marked(text)}</p>${link}</div>`, 'live');
  });
}

function needsPart({ needs, caveats }: ProjectResult, isShort: boolean): unknown {
  // Room alone is no news: every cluster has some.
  const things = needs.filter(({ label }) => label !== 'Room');
  if (things.length === 0) return nothing;
  const all = things.flatMap(({ texts }) => texts);
  const rows = needs.map(({ label, texts }) => html`<dt>${label}</dt><dd>${rich(listed(texts, 6))}</dd>`);
  const list = isShort
    ? html`<p>${rich(upperFirst(listed(all, 6)))}.</p>`
    : html`<dl class="report-needs">${rows}</dl>`;
  const notes = caveats.map((text) => html`<p class="report-quiet">${text}</p>`);
  return reportPart('cloud', html`<h2>Your real cluster must provide</h2>${list}${notes}`, 'needs');
}

/** Files with a mistake aren't ready for a real cluster. */
function commandsPart({ commands, outcome }: ProjectResult, { copy }: Conductor): unknown {
  return commands === undefined || outcome === 'failed'
    ? nothing
    : reportPart('cloud', realCommandsFold(commands, copy), 'quiet');
}

function assumedPart({ assumedImages: images, assumptions, leftOut }: ProjectResult): unknown {
  const [only, second] = images;
  const ofImages =
    second === undefined
      ? `We can’t run \`${only}\`, so we assume it starts and answers.`
      : `We can’t run ${images.length} of your images, so we assume they start and answer.`;
  const sentences = [
    ...(only === undefined ? [] : [ofImages]),
    ...(only === undefined && assumptions.length > 0
      ? ['This result rests on some assumptions. Explain lists them.']
      : []),
    ...(leftOut.length > 0 ? ['We left some parts out. Explain names them.'] : []),
  ];
  return sentences.length === 0 ? nothing : reportPart('assumed', html`<p>${rich(sentences.join(' '))}</p>`, 'quiet');
}
