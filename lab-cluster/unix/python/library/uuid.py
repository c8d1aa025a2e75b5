# Random unique identifiers.
import random

class UUID:
    def __init__(self, hex):
        self.hex = hex
    def __str__(self):
        return '-'.join([self.hex[:8], self.hex[8:12], self.hex[12:16], self.hex[16:20], self.hex[20:]])
    def __repr__(self):
        return "UUID('%s')" % self

def uuid4():
    digits = [random.choice('0123456789abcdef') for _ in range(32)]
    digits[12], digits[16] = '4', random.choice('89ab')
    return UUID(''.join(digits))
