# A WebKit browser for WebDriver that keeps its profile in the given folder. Under WebDriver, MiniBrowser is always private.
import sys
import gi

gi.require_version('WebKit2', '4.1')
from gi.repository import Gtk, WebKit2

data = WebKit2.WebsiteDataManager(base_data_directory=sys.argv[1], base_cache_directory=sys.argv[1] + '/cache')
context = WebKit2.WebContext(website_data_manager=data)
Gtk.Settings.get_default().props.gtk_enable_animations = False


def open_window(_session):
    view = WebKit2.WebView(web_context=context, is_controlled_by_automation=True)
    window = Gtk.Window(child=view, default_width=1366, default_height=768)
    view.connect('close', lambda _view: window.destroy())
    view.load_uri('about:blank')
    window.show_all()
    return view


def start(_context, session):
    session.set_application_info(WebKit2.ApplicationInfo())
    session.connect('create-web-view', open_window)


context.connect('automation-started', start)
context.set_automation_allowed(True)
Gtk.main()
