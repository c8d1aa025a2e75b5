// The settings of the extension in the page: it keeps them in the browser, and asks the user for new values.
import type * as api from 'vscode';
import { readSetting, type SettingName, settings } from '../../settings.ts';
import { showInputBox } from '../dialogs/input-box.ts';
import { showQuickPick } from '../dialogs/quick-pick.ts';

interface Setting {
  readonly type: string;
  readonly description: string;
  readonly enum?: readonly (string | number)[];
  readonly enumDescriptions?: readonly string[];
  readonly minimum?: number;
  readonly maximum?: number;
}

/** `readSetting` supplies the defaults. */
export function createConfiguration(memory: api.Memento): api.WorkspaceConfiguration {
  return {
    get: <Value>(key: string, otherwise?: Value) => memory.get(key, otherwise),
    has: (key) => key in settings,
    inspect: (key) => ({ key, globalValue: memory.get<never>(key) as never }),
    update: (key, value) => memory.update(key, value),
  };
}

export async function changeSetting(configuration: api.WorkspaceConfiguration): Promise<void> {
  // The page opens no ports.
  const names = (Object.keys(settings) as SettingName[]).filter((name) => !name.startsWith('kubelab.kubectl.'));
  const items = names.map((label) => ({
    label,
    description: String(readSetting(configuration, label)),
    detail: settings[label].description,
  }));
  const picked = await showQuickPick(items, { title: 'Settings', placeHolder: 'Which setting?', matchOnDetail: true });
  const value = picked && (await askValue(picked.label, settings[picked.label], picked.description));
  if (picked !== undefined && value !== undefined)
    await configuration.update(picked.label, value === '' ? undefined : value);
}

async function askValue(title: string, setting: Setting, value: string): Promise<unknown> {
  const { type, description: prompt, enumDescriptions, minimum = 0, maximum = Number.MAX_SAFE_INTEGER } = setting;
  const choices = type === 'boolean' ? [true, false] : setting.enum;
  if (choices !== undefined) {
    const items = choices.map((choice, index) => ({
      label: String(choice),
      detail: enumDescriptions?.[index] ?? '',
      choice,
    }));
    return (await showQuickPick(items, { title }))?.choice;
  }
  if (type === 'string')
    return showInputBox({
      title,
      prompt: `${prompt} Leave it empty for the default.`,
      value,
      validateInput: (text) => (/^\S*$/.test(text) ? '' : `${title} must be one word.`),
    });
  if (type === 'array')
    return (await showInputBox({ title, prompt: `${prompt} Separate them with commas.`, value }))
      ?.split(/[\s,]+/)
      .filter(Boolean);
  const isAllowed = (number: number): boolean =>
    number >= minimum && number <= maximum && (type === 'number' || Number.isInteger(number));
  const rule = `${title} must be a ${type === 'integer' ? 'whole ' : ''}number from ${minimum} to ${maximum}.`;
  const text = await showInputBox({
    title,
    prompt,
    value,
    validateInput: (typed) => (typed.trim() !== '' && isAllowed(Number(typed)) ? '' : rule),
  });
  return text === undefined ? undefined : Number(text);
}
