// The methods of int and float.
import { toBigEndian } from '../whole-numbers.ts';
import { PyBytes } from '../values.ts';
import { type Methods, numberArgument, textArgument } from './methods.ts';

export const numberMethods: Methods = {
  bit_length: (_, self) =>
    BigInt(self === 0n ? 0 : (Number(self) < 0 ? -BigInt(Number(self)) : BigInt(Number(self))).toString(2).length),
  is_integer: (_, self) => typeof self !== 'number' || Number.isInteger(self),
  to_bytes(call, self) {
    const length = numberArgument(call, 0, 'length', 1);
    call.run.checkItems(length);
    const bytes = toBigEndian(BigInt(Number(self)), length);
    const order = call.given.length > 1 || call.named.has('byteorder') ? textArgument(call, 1, 'byteorder') : 'big';
    return new PyBytes(order === 'little' ? bytes.split('').reverse().join('') : bytes);
  },
};
