"""Uses RedisVL's index, queries, cache, message history and router. Usage: redisvl_programs.py PORT"""

import sys

import numpy
from redisvl.extensions.cache.llm import SemanticCache
from redisvl.extensions.message_history import SemanticMessageHistory
from redisvl.extensions.router import Route, SemanticRouter
from redisvl.index import SearchIndex
from redisvl.query import AggregateHybridQuery, CountQuery, FilterQuery, TextQuery, VectorQuery, VectorRangeQuery
from redisvl.query.filter import Geo, GeoRadius, Num, Tag, Text
from redisvl.utils.vectorize import CustomVectorizer

URL = f"redis://127.0.0.1:{sys.argv[1]}"
TOPICS = ["tea", "coffee", "water"]


def embed(text, **_):
    return [1.0 if topic in text else 0.01 for topic in TOPICS]


def check(actual, expected):
    assert actual == expected, f"{actual} != {expected}"


def queries(storage, datatype):
    vector = {"dims": len(TOPICS), "algorithm": "hnsw", "datatype": datatype, "distance_metric": "cosine"}
    fields = [
        {"name": "text", "type": "text"},
        {"name": "shop", "type": "tag"},
        {"name": "price", "type": "numeric"},
        {"name": "place", "type": "geo"},
        {"name": "embedding", "type": "vector", "attrs": vector},
    ]
    schema = {"index": {"name": "notes", "prefix": "note", "storage_type": storage}, "fields": fields}
    index = SearchIndex.from_dict(schema, redis_url=URL)
    index.create(overwrite=True, drop=True)
    stored = embed if storage == "json" else lambda text: numpy.array(embed(text), dtype=datatype).tobytes()
    notes = [("green tea", "east", 4, "8.54,47.37"), ("black coffee", "west", 3, "0,0"), ("tea with water", "west", 2, "0,0")]
    index.load([{"text": t, "shop": s, "price": p, "place": g, "embedding": stored(t)} for t, s, p, g in notes])

    def texts(query):
        return [hit["text"] for hit in index.query(query)]

    tea = {"vector": embed("tea"), "vector_field_name": "embedding", "return_fields": ["text"], "dtype": datatype}
    check(texts(VectorQuery(**tea, num_results=2)), ["green tea", "tea with water"])
    check(texts(VectorQuery(**tea, filter_expression=(Tag("shop") == "west") & (Num("price") > 2))), ["black coffee"])
    check(texts(VectorRangeQuery(**tea, distance_threshold=0.1)), ["green tea"])
    check(texts(FilterQuery(Geo("place") == GeoRadius(8.5, 47.4, 10, "km"), return_fields=["text"])), ["green tea"])
    check(texts(TextQuery("water", "text", return_fields=["text"], stopwords=None)), ["tea with water"])
    check(texts(AggregateHybridQuery("green", "text", **tea, num_results=1, stopwords=None)), ["green tea"])
    check(index.query(CountQuery(Text("text") % "te*")), 2)
    check(list(SearchIndex.from_existing("notes", redis_url=URL).schema.fields), [field["name"] for field in fields])
    check(index.clear(), len(notes))
    index.delete()


def extensions():
    shared = {"vectorizer": CustomVectorizer(embed), "redis_url": URL}
    SemanticCache("answers", ttl=60, **shared).store("how to brew tea", "slowly")
    # A second instance compares its schema with that of the index.
    cache = SemanticCache("answers", ttl=60, **shared)
    check([hit["response"] for hit in cache.check("tea?")], ["slowly"])
    check(cache.check("coffee?"), [])

    history = SemanticMessageHistory("chat", **shared)
    history.store("tea?", "green tea")
    history.store("coffee?", "none")
    check(history.get_recent(top_k=1, as_text=True), ["none"])
    check(history.get_relevant("coffee", as_text=True), ["coffee?"])

    router = SemanticRouter("router", [Route(name=topic, references=[topic]) for topic in TOPICS], **shared)
    check(router("some water").name, "water")


queries("hash", "float32")
queries("hash", "float16")
queries("json", "float64")
extensions()
