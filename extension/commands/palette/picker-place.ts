// The part of a command that pickers read.

export type PickerName =
  'faults' | 'time' | 'inspect' | 'change' | 'network' | 'files' | 'share' | 'cluster' | 'lessons' | 'samples';

export interface PickerPlace<Services> {
  readonly name: PickerName;
  /** Stands beside the title. The picker searches it too, so use the words that the title lacks. */
  readonly hint: string;
  /** A function, because an extension cannot read context keys. */
  when?(app: Services): boolean;
}

export interface ListedCommand<Services> {
  readonly id: string;
  readonly title: string;
  readonly keywords?: string;
  readonly palette?: string | false;
  readonly picker?: PickerPlace<Services>;
}
