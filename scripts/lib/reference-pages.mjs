// Writes the text of the manual's pages of settings, commands, warnings and causes, from the registries in the code.
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { root } from './paths.mjs';

const GENERATED = '`npm run tool -- contributes` writes this page from the code.';

/** Returns the text of each page by its path. */
export function referencePages({ contributes, capabilities }, commandSections) {
  return {
    'docs/reference/settings.md': settingsPage(
      contributes.configuration.properties,
      capabilities.untrustedWorkspaces.restrictedConfigurations,
    ),
    'docs/reference/editor-commands.md': commandsPage(commandSections),
  };
}

/**
 * The pages of warnings and of causes. Each keeps its introduction, and gets new tables from the catalogue's `topics`.
 */
export function causePages(topics) {
  const introduction = (file, end) => readFileSync(path.join(root, file), 'utf8').split(end)[0];
  const warnings = Object.values(topics)
    .flatMap(Object.entries)
    .filter(([, entry]) => entry.in.check)
    .sort(([left], [right]) => (left < right ? -1 : 1))
    .map(([name, { meaning }]) => [`\`${name}\``, meaning]);
  const sections = Object.entries(topics).map(
    ([heading, causes]) =>
      `## ${heading}\n\n${table(['cause', 'appears in', 'meaning'], Object.entries(causes).flatMap(causeRows))}`,
  );
  const [warningsFile, causesFile] = ['docs/reference/warnings.md', 'docs/reference/cause-names.md'];
  return {
    [warningsFile]: introduction(warningsFile, /^\| name \| meaning \|/m) + table(['name', 'meaning'], warnings),
    [causesFile]: introduction(causesFile, /^## /m) + sections.join('\n'),
  };
}

/** A cause that only `check` reports is on the page of warnings. */
function causeRows([key, { in: names, meaning }]) {
  const reports = Object.entries(names).map(([report, name]) => (name === true ? report : `${report} as \`${name}\``));
  return reports.join() === 'check' ? [] : [[`\`${key}\``, reports.join(', '), meaning]];
}

function settingsPage(settings, restricted) {
  const rows = Object.entries(settings).map(([name, setting]) => [
    `\`${name}\``,
    `\`${JSON.stringify(setting.default)}\``,
    valuesOf(setting),
    `${setting.description ?? setting.markdownDescription}${restricted.includes(name) ? ' Only a trusted folder can set it.' : ''}`,
  ]);
  return `# Settings\n\nIn VS Code, open the settings and search for \`kubelab\`. ${GENERATED}\n\n${table(['setting', 'default', 'values', 'meaning'], rows)}`;
}

function valuesOf({ type, minimum, maximum, enum: values, enumDescriptions = [] }) {
  if (values !== undefined)
    return values
      .map((value, at) => `\`${value}\`${enumDescriptions[at] ? `: ${enumDescriptions[at]}` : ''}`)
      .join('<br>');
  if (minimum !== undefined) return maximum === undefined ? `${minimum} or more` : `${minimum} to ${maximum}`;
  return { boolean: '`true` or `false`', string: 'text', array: 'a list' }[type] ?? type;
}

function commandsPage(sections) {
  const descriptions = commandDescriptions();
  const rowOf = ({ id, title }) => {
    if (!descriptions.has(id)) throw new Error(`no file in extension/commands/ defines ${id}`);
    return [
      `**${title}**<br>\`${id}\``,
      id.endsWith('Picker') ? 'Lists the commands of this topic.' : descriptions.get(id),
    ];
  };
  const opening = [
    'Press `F1`, and type what you want to do, such as `describe` or `scale`. A command asks for its object, and offers to start a cluster if it needs one.',
    'Commands for a lesson, an exam, a recording, a chart or a paused clock appear only when they apply. **More Commands…** lists the rare ones. In the web app, the search on `F1` finds those too.',
    `Every id works in a key binding. ${GENERATED}`,
  ];
  const tables = Object.entries(sections).map(
    ([heading, commands]) => `## ${heading}\n\n${table(['command', 'what it does'], commands.map(rowOf))}`,
  );
  return `# Commands in VS Code\n\n${opening.join('\n\n')}\n\n${tables.join('\n')}`;
}

/** The opening comment of a command's file describes it. */
function commandDescriptions() {
  const files = ['extension/commands', 'extension/ports'].flatMap((folder) =>
    readdirSync(path.join(root, folder), { recursive: true, encoding: 'utf8' }).map((name) =>
      path.join(root, folder, name),
    ),
  );
  const texts = files.flatMap((file) => (/(?<!\.test)\.ts$/.test(file) ? readFileSync(file, 'utf8') : []));
  return new Map(
    texts.flatMap((text) => {
      const comment = /^(?:\/\/ .*\n)*/
        .exec(text)[0]
        .replaceAll(/^\/\/ /gm, '')
        .trim()
        .replaceAll('\n', ' ');
      return [...text.matchAll(/\bid: '(kubelab\.\w+)'/g)].map(([, id]) => [id, comment]);
    }),
  );
}

function table(head, rows) {
  const line = (cells) => `| ${cells.map((cell) => cell.replaceAll('|', '\\|')).join(' | ')} |\n`;
  return `${line(head)}|${'---|'.repeat(head.length)}\n${rows.map(line).join('')}`;
}
