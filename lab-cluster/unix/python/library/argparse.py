# Reads the arguments of a command line.
import sys
from _missing import missing as _missing

class Namespace:
    def __repr__(self):
        return 'Namespace(' + ', '.join(['%s=%r' % pair for pair in vars(self).items()]) + ')'

class ArgumentParser:
    def __init__(self, prog=None, description=None, epilog=None, usage=None, add_help=True, allow_abbrev=True):
        self.prog = prog or sys.argv[0].split('/')[-1]
        self._options, self._operands = [], []
    def add_argument(self, *names, **settings):
        allowed = {'action': ['store', 'store_true'], 'nargs': [] if names[0].startswith('-') else ['?', '*', '+']}
        for key, value in settings.items():
            if key not in ('default', 'dest', 'help', 'metavar', 'required', 'type', 'choices') and value not in allowed.get(key, []):
                _missing('%s=%r of add_argument()' % (key, value))
        long = [name for name in names if name.startswith('--')]
        name = (long or list(names))[0].lstrip('-').replace('-', '_')
        settings['name'] = settings.get('dest', name)
        settings['names'] = names
        (self._options if names[0].startswith('-') else self._operands).append(settings)
    def error(self, message):
        sys.stderr.write('usage: %s [-h]\n%s: error: %s\n' % (self.prog, self.prog, message))
        sys.exit(2)
    def _value(self, settings, text):
        try:
            value = settings['type'](text) if 'type' in settings else text
        except ValueError:
            self.error('argument %s: invalid %s value: %r' % ('/'.join(settings['names']), settings['type'].__name__, text))
        if value not in settings.get('choices', [value]):
            self.error('argument %s: invalid choice: %r' % ('/'.join(settings['names']), value))
        return value
    def parse_args(self, args=None):
        found, operands, words = Namespace(), [], list(sys.argv[1:] if args is None else args)
        for settings in self._options + self._operands:
            flag = settings.get('action') == 'store_true'
            setattr(found, settings['name'], settings.get('default', False if flag else None))
        seen = []
        while words:
            word = words.pop(0)
            name, equals, value = word.partition('=')
            match = [settings for settings in self._options if name in settings['names']]
            if not match:
                if word in ('-h', '--help'):
                    _missing('the help text of argparse')
                if word.startswith('-') and len(word) > 1 and not word[1:].replace('.', '').isdigit():
                    self.error('unrecognized arguments: ' + word)
                operands.append(word)
                continue
            seen.append(match[0]['name'])
            if match[0].get('action') == 'store_true':
                setattr(found, match[0]['name'], True)
            elif equals or words:
                setattr(found, match[0]['name'], self._value(match[0], value if equals else words.pop(0)))
            else:
                self.error('argument %s: expected one argument' % '/'.join(match[0]['names']))
        missing = ['/'.join(each['names']) for each in self._options if each.get('required') and each['name'] not in seen]
        for settings in self._operands:
            if settings.get('nargs') in ('*', '+'):
                setattr(found, settings['name'], [self._value(settings, word) for word in operands])
                operands = []
            elif operands:
                setattr(found, settings['name'], self._value(settings, operands.pop(0)))
            elif settings.get('nargs') != '?':
                missing.append(settings['name'])
        if missing:
            self.error('the following arguments are required: ' + ', '.join(missing))
        if operands:
            self.error('unrecognized arguments: ' + ' '.join(operands))
        return found
