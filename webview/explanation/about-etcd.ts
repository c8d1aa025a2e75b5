// What the explanation shows about etcd or one of its members: the table of members, the log with its holders, and log
// lines.
import { html, nothing, type TemplateResult } from 'lit';
import type { EntryDetails, EtcdDetails, EtcdMemberRow, MemberDetails } from '../../lab-cluster/index.ts';
import { count } from '../store/format.ts';
import type { UserActions } from '../store/user-actions.ts';
import type { ViewData } from '../store/view-data.ts';
import type { Columns, ExplanationContext } from '../subjects/subject-kind.ts';
import { addStyles } from '../theme/styles.ts';
import { processActions } from './about-component.ts';
import { waitingPart } from './explained-columns.ts';
import { nextPart, type Part, rolePart, section } from './inspector-parts.ts';
import { logCells, roleMark } from './member-marks.ts';
import styles from './about-etcd.css' with { type: 'text' };

const pastNote =
  'These are the members at that instant, without those removed since. Cut links, pauses, alarms, sizes and logs are shown only in the live view.';

/** `subject`: `etcd`, or the name of a member. */
export function etcdColumns(
  view: ViewData,
  subject: string,
  { explanation, isWaiting, actions }: ExplanationContext,
): Columns {
  const members = view.picture.etcd;
  const details = explanation?.etcd;
  const own = details?.members.find(({ name }) => name === subject || members.length === 1);
  const troubles = (details?.troubles ?? []).map((text) => html`<p class="sentence">${text}</p>`);
  return [
    [
      troubles.length === 0 ? nothing : section('Because', troubles),
      nextPart((explanation?.why?.next ?? '').replace(/^(?:kubelab|etcdctl) .*/, 'Run `$&`')),
      keysPart(view, actions),
      section('Members', html`${memberTable(members, details, subject, actions)}${tableNote(view, own)}`),
      processActions(view, subject, actions),
      waitingPart(isWaiting),
    ],
    [
      details === undefined ? nothing : logPart(details),
      own === undefined ? nothing : linesPart(own),
      explanation === undefined ? nothing : rolePart(explanation, view.analogy, actions.setAnalogy),
    ],
  ];
}

/** The cluster lists only its present keys. */
function keysPart({ keys: { prefix, listing }, goal, explained }: ViewData, actions: UserActions): Part {
  if (goal.at === 'past' || !explained.startsWith('component ')) return nothing;
  const open = (path: string, label: string) =>
    html`<button class="link monospace" @click=${(event: Event) => {
      // The button leaves with its folder.
      (event.target as Element).closest<HTMLElement>('.explanation')?.focus();
      actions.openKeys(path);
    }}>${label}</button>`;
  const rows = listing?.rows.map(
    ({ path, name, count: keys, revision }) =>
      html`<tr><td class="monospace">${keys === undefined ? name : open(path, name)}</td><td>${keys}</td><td>${count(revision)}</td></tr>`,
  );
  const up = prefix === '' ? nothing : open(prefix.replace(/(?:^\/)?[^/]*\/$/, ''), '../');
  return section(
    `Keys in ${prefix || 'etcd'}`,
    html`${up}<div class="key-list" tabindex="0" role="group" aria-label="Keys">
      <table class="etcd-table"><tr><th>Name</th><th>Keys</th><th>Revision</th></tr>${rows}</table></div>
      ${listing?.more ? html`<p class="muted note">and ${count(listing.more)} more</p>` : nothing}`,
  );
}

function memberTable(
  members: readonly EtcdMemberRow[],
  details: EtcdDetails | undefined,
  subject: string,
  actions: UserActions,
) {
  const rows = members.map(({ name, role, term, index }) => {
    const now = details?.members.find((member) => member.name === name);
    return html`<tr>
      <td><button class="link" aria-current=${name === subject} @click=${() => actions.selectComponent(name)}>${name}</button></td>
      <td class="words">${roleMark(role)}${role}</td>
      <td>${term}</td>
      ${now === undefined ? html`<td>${count(index)}</td>` : html`<td>${count(now.lastIndex)}</td><td>${sizeText(now.sizeBytes)}</td>`}
    </tr>`;
  });
  const last =
    details === undefined ? html`<th>Revision</th>` : html`<th title="Its newest log entry">Entry</th><th>Size</th>`;
  return html`<table class="etcd-table"><tr><th>Member</th><th class="words">Role</th><th>Term</th>${last}</tr>${rows}</table>`;
}

function tableNote({ goal }: ViewData, own: MemberDetails | undefined): Part {
  if (goal.at === 'past') {
    return html`<p class="muted note">${pastNote}</p>`;
  }
  return own === undefined
    ? nothing
    : html`<p class="muted note">${own.name} has the ID <span class="monospace">${own.id}</span>.
        It knows that entry ${count(own.commitIndex)} is committed, and has applied entry ${count(own.appliedIndex)}.</p>`;
}

/** In decimal units, as etcdctl prints it. */
function sizeText(bytes: number): string {
  return bytes < 999_500 ? `${Math.round(bytes / 1000)} kB` : `${(bytes / 1_000_000).toFixed(1)} MB`;
}

function logPart({ entries, members }: EtcdDetails): Part {
  if (entries.length === 0) {
    return nothing;
  }
  const names = members.map(({ name }) => name);
  const rows = entries.toReversed().map((entry) => entryRow(entry, names));
  const legend = 'Each member has a cell, which is filled once the entry is on its disk.';
  return section(
    'Raft log, newest first',
    html`<table class="etcd-table"><tr><th>Entry</th><th>Term</th><th class="words">Command</th><th>Held by</th></tr>${rows}</table>
      ${names.length > 1 ? html`<p class="muted note">${legend}</p>` : nothing}`,
  );
}

function entryRow(
  { index, term, verb, object, isCommitted, holders }: EntryDetails,
  names: readonly string[],
): TemplateResult {
  const command =
    verb === 'elect' ? 'new leader' : `${verb} ${object.replace(/^\/registry\/([^/]+)\/(?:.*\/)?/, '$1/')}`;
  const held = holders.join(', ');
  const cells = logCells(names.map((name) => holders.includes(name)));
  return html`<tr>
    <td>${count(index)}</td>
    <td>${term}</td>
    <td class="words command" title=${object || command}>
      <div class="ellipsis">${command}</div>${isCommitted ? nothing : html`<span class="refused">not committed</span>`}
    </td>
    <td title=${held}>${cells}<span class="screen-reader">${held}</span></td>
  </tr>`;
}

function linesPart({ name, logLines }: MemberDetails): Part {
  const lines = logLines.toReversed().map((line) => {
    const { level, ts, msg, logger: _, ...fields } = JSON.parse(line) as Readonly<Record<string, string>>;
    const rest = Object.entries(fields).map(([field, value]) => ` ${field}=${value}`);
    return html`<li title=${line}><span class="muted">${ts?.slice(11, 23)}</span>
      ${level === 'info' ? nothing : html`<span class="refused">${level}</span>`} ${msg}<span class="muted">${rest}</span></li>`;
  });
  return lines.length === 0
    ? nothing
    : section(`Log of ${name}, newest first`, html`<ul class="log-lines monospace">${lines}</ul>`);
}

addStyles(styles);
