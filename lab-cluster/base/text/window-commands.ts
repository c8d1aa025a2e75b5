// Removes the control sequences with which output commands the window (OSC). One of them reads and writes the user's
// clipboard. Pure.

const ESCAPE = '\x1b';
const BEGIN = '\x9d';
/** A line break also ends a command here, so that a damaged one hides only its line. */
const ENDS = '\x07\x9c\x18\x1a\n';

/** A sequence may be split between two texts, so each terminal needs a filter of its own. */
export class WindowCommandFilter {
  #state: 'text' | 'escape' | 'command' = 'text';

  pass(text: string): string {
    if (this.#state === 'text' && !text.includes(ESCAPE) && !text.includes(BEGIN)) return text;
    let passed = '';
    for (const character of text) passed += this.#take(character);
    return passed;
  }

  #take(character: string): string {
    const state = this.#state;
    if (character === ESCAPE) this.#state = 'escape';
    else if (character === BEGIN || (state === 'escape' && character === ']')) this.#state = 'command';
    else if (state === 'command') {
      if (ENDS.includes(character)) this.#state = 'text';
      return character === '\n' ? '\r\n' : '';
    } else if (state === 'text' || character < ' ' || character === '\x7f') {
      // After an escape, a terminal acts on a control character and still waits for the rest of the sequence.
      return character;
    } else {
      this.#state = 'text';
      return ESCAPE + character;
    }
    return '';
  }
}
