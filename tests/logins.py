# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Log in through Keycloak's pages, in Chromium."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from contextlib import closing, contextmanager

from playwright.sync_api import Browser, Page, sync_playwright

from tests.browser import chromium


@contextmanager
def interactive(addresses: Mapping[str, str]) -> Iterator[Browser]:
    """Run a Chromium that resolves only these names."""
    rules = ", ".join([*(f"MAP {name} {address}" for name, address in addresses.items()), "MAP * ~NOTFOUND"])
    options = ["--no-proxy-server", "--disable-quic", f"--host-resolver-rules={rules}"]
    with (
        sync_playwright() as playwright,
        closing(playwright.chromium.launch(executable_path=chromium(), args=options)) as browser,
    ):
        yield browser


def _login_form(browser: Browser, url: str, user: str, password: str) -> Page:
    """Open a page without any cookies, and fill in Keycloak's login form. The browser lacks the lab's CA."""
    page = browser.new_page(ignore_https_errors=True)
    page.set_default_timeout(120_000)
    page.goto(url)
    page.fill("#username", user)
    page.fill("#password", password)
    return page


def sign_in(browser: Browser, url: str, user: str, password: str) -> Page:
    """Open a page that needs a login, and return it after the login."""
    page = _login_form(browser, url, user, password)
    with page.expect_navigation():
        page.click("#kc-login")
    return page


def redirect_after_sign_in(browser: Browser, url: str, user: str, password: str) -> str:
    """Log in for a command-line tool, and return the URL on localhost that it would receive."""
    page = _login_form(browser, url, user, password)
    with page.expect_response(lambda response: "/login-actions/" in response.url) as answer:
        page.click("#kc-login", no_wait_after=True)
    return answer.value.headers["location"]
