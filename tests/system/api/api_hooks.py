"""Leads Schemathesis to entities that exist, and keeps it from locking itself out. tests/system/api.sh sets URL, API, TOKEN and CALLER."""

import functools
import os
import zlib
from typing import Any

import requests  # type: ignore[import-untyped, import-not-found]
import schemathesis  # type: ignore[import-not-found]

MANAGEMENT = os.environ["URL"] + "/edge/management/v1"
# Parameters and fields that name an entity, with its collection.
NAMING = {
    "identity": "identities",
    "identityId": "identities",
    "personId": "people",
    "service": "services",
    "serviceId": "services",
    "router": "edge-routers",
    "configTypeId": "config-types",
}
http = requests.Session()


def credentials(url: str) -> dict[str, str]:
    return {"Authorization": "Bearer " + os.environ["CALLER" if "/edge/client/" in url else "TOKEN"]}


def data(url: str) -> Any:
    response = http.get(url, headers=credentials(url), verify="ca.pem", cert="deploy.pem", timeout=60)
    return response.json()["data"] if response.ok else None


@functools.cache
def vital() -> set[str]:
    """The ids of what the two tokens need."""
    sessions = [data(os.environ["URL"] + f"/edge/{api}/v1/current-api-session") for api in ("management", "client")]
    return {"default", *(session[field] for session in sessions for field in ("id", "identityId", "authenticatorId"))}


def existing(collection: str, generated: Any) -> Any:
    """An id of this collection in place of three generated texts in four. The text chooses, so the seed does."""
    choice = zlib.crc32(repr(generated).encode())
    if not isinstance(generated, str) or choice % 4 == 0:
        return generated
    entities = data(collection + "?limit=50")
    ids = [each["id"] for each in entities if "id" in each] if isinstance(entities, list) else []
    return ids[choice // 4 % len(ids)] if ids else generated


@schemathesis.auth()
class Token:
    def get(self, case: Any, context: Any) -> dict[str, str]:
        return credentials(os.environ["API"])

    def set(self, case: Any, headers: dict[str, str], context: Any) -> None:
        case.headers.update(headers)


@schemathesis.hook
def before_call(context: Any, case: Any, kwargs: Any) -> None:
    # It would take the place of the bearer token.
    case.headers.pop("zt-session", None)
    path = case.path_parameters or {}
    if "id" in path:
        path["id"] = existing(os.environ["API"] + case.path.split("/{id}")[0], path["id"])
    for part in (path, case.query, case.body):
        if isinstance(part, dict):
            for name in NAMING.keys() & part.keys():
                part[name] = existing(MANAGEMENT + "/" + NAMING[name], part[name])
            if case.method.upper() != "GET" and isinstance(part.get("id"), str) and part["id"] in vital():
                part["id"] = "spared"
    # Most generated names are blank or taken, so that little would be created.
    if isinstance(case.body, dict) and isinstance(case.body.get("name"), str) and (choice := zlib.crc32(repr(case.body).encode())) % 4:
        case.body["name"] += str(choice)
    # Schemathesis reuses the certificates of responses, and the tokens depend on some of them.
    if case.path == "/retirements" and isinstance(case.body, dict) and case.body.get("force") is True:
        case.body["force"] = False
    # The server would write wherever this says.
    if case.path == "/database/snapshot" and isinstance(case.body, dict):
        case.body = {key: os.path.abspath("snapshot") if key.lower() == "path" and isinstance(value, str) else value for key, value in case.body.items()}


@schemathesis.hook
def after_call(context: Any, case: Any, response: Any) -> None:
    with open("responses", "a", encoding="utf-8") as log:
        print(response.status_code, case.method.upper(), os.environ["API"] + case.path, repr(response.content[:300]), file=log)
