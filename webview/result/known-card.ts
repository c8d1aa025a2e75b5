// The card after Open for an image that the simulation cannot run: the route, the port and the databases, each with its
// line.
import { html, nothing } from 'lit';
import type { KnownFact } from '../../lab-cluster/pictures/result-types.ts';
import type { Story } from '../frame/story.ts';
import type { KnownPage } from '../protocol.ts';
import type { Conductor } from '../store/conductor.ts';
import { icon } from '../theme/icons.ts';
import { lineLink, rich } from './report-parts.ts';

export function knownStory({ route: { workload, port } }: KnownPage): Story {
  return {
    tone: 'ok',
    sign: { icon: 'check' },
    sentence: `Your request got through to a pod of ${workload}, on port ${port}.`,
    offers: [],
  };
}

export function knownBody(
  { route: { image, hops, databases }, lines, walk }: KnownPage,
  conductor: Conductor,
): unknown {
  const row = (sign: unknown, { text, field }: KnownFact, line = '') => {
    const link = lineLink(line, () => conductor.accept({ do: 'showField', place: field, purpose: 'look' }));
    return html`<li>${sign}<div class="report-row"><p>${rich(text)}</p>${link}</div></li>`;
  };
  const ofHops = hops.map((hop, index) =>
    row(html`<span class="card-number" aria-hidden="true">${index + 1}</span>`, hop, lines.hops[index]),
  );
  const ofDatabases = databases.map((fact, index) =>
    row(icon(fact.isFailure ? 'broken' : 'store'), fact, lines.databases[index]),
  );
  const named = html`<div class="report-section"><h2>The ${databases.length === 1 ? 'database' : 'databases'} that your files name</h2>
    <ul class="report-facts">${ofDatabases}</ul></div>`;
  return html`<p class="report-lead report-quiet">We can’t run <code>${image}</code>, so there’s no page to show you. Here’s what we do know.</p>
    <div class="report-section"><h2>How it got there</h2><ol class="report-facts">${ofHops}</ol></div>
    ${databases.length === 0 ? nothing : named}
    <div class="report-buttons">
      <button class="bar-button filled primary report-button" @click=${() => conductor.paths.play(walk)}>${icon('play', 'size-14')}Watch the request</button>
      <button class="link" data-manual="use/open-app#if-kubelab-cant-run-your-image">How do I see the real page?</button></div>`;
}
