// Writes the text of the manual's pages of settings, commands and warnings, from the registries in the code.
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { root } from './paths.mjs';

const GENERATED = '`npm run contributes` writes this page from the code.';

/** Returns the text of each page by its path. */
export function referencePages({ contributes, capabilities }) {
  return {
    'docs/reference/settings.md': settingsPage(
      contributes.configuration.properties,
      capabilities.untrustedWorkspaces.restrictedConfigurations,
    ),
    'docs/reference/editor-commands.md': commandsPage(contributes),
  };
}

/** The page of warnings, with a new table at its end. `names` has the meaning of each name. */
export function warningsPage(names) {
  const file = 'docs/reference/warnings.md';
  const [text] = readFileSync(path.join(root, file), 'utf8').split(/^\| name \| meaning \|/m);
  const rows = Object.keys(names)
    .sort()
    .map((name) => [`\`${name}\``, names[name]]);
  return { [file]: text + table(['name', 'meaning'], rows) };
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
    return values.map((value, at) => `\`${value}\`${enumDescriptions[at] ? `: ${enumDescriptions[at]}` : ''}`).join('<br>');
  if (minimum !== undefined) return maximum === undefined ? `${minimum} or more` : `${minimum} to ${maximum}`;
  return { boolean: '`true` or `false`', string: 'text', array: 'a list' }[type] ?? type;
}

function commandsPage({ commands, menus }) {
  const descriptions = commandDescriptions();
  const rows = commands.map(({ command, title }) => {
    const isHidden = menus.commandPalette.some((item) => item.command === command && item.when === 'false');
    if (!descriptions.has(command)) throw new Error(`no file in extension/commands/ defines ${command}`);
    return [`**${title}**<br>\`${command}\``, `${descriptions.get(command)}${isHidden ? ' It is not in the palette.' : ''}`];
  });
  const opening =
    'In the command palette, each name begins with **Kubelab:**. Most commands appear only while a cluster runs. The id is for key bindings.';
  return `# Commands in VS Code\n\n${opening}\n${GENERATED}\n\n${table(['command', 'what it does'], rows)}`;
}

/** The opening comment of a command's file describes it. */
function commandDescriptions() {
  const files = ['extension/commands', 'extension/ports'].flatMap((folder) =>
    readdirSync(path.join(root, folder)).map((name) => path.join(root, folder, name)),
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
