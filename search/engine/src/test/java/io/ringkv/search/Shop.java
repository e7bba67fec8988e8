package io.ringkv.search;

/** The data of most tests. */
public final class Shop {
    public static final String DEFINITION = """
            SCHEMA name TEXT WEIGHT 2 SORTABLE about TEXT tags TAG INDEXMISSING INDEXEMPTY kind TAG price NUMERIC place GEO
            v VECTOR FLAT 6 TYPE FLOAT32 DIM 2 DISTANCE_METRIC L2""";

    private Shop() {}

    public static TestIndex hashes(int parts) {
        return new TestIndex(DEFINITION, parts).with("""
                a name `Red kettle` about `boils water in a minute` tags home,Steel kind pot price 30 place 13.4,52.5 v <0,0> stock 7
                b name `blue kettles` about `red handle, for camping` tags `out door,steel` kind pot price 12.5 place 2.35,48.85 v <1,0>
                c name `Green tent` about `keeps water out of the camp` tags `out door` kind tent price 200 v <0,2>
                d name lamp about `red light` kind lamp price -4 v <3,0>
                e name `red-blue mug` tags `` kind pot""");
    }

    public static TestIndex documents() {
        return new TestIndex("""
                ON JSON SCHEMA $.name AS name TEXT $["tags"][*] AS tags TAG $.sizes AS sizes NUMERIC $.price AS price NUMERIC
                $.sold AS sold TAG $.v AS v VECTOR HNSW 6 TYPE FLOAT32 DIM 2 DISTANCE_METRIC COSINE""", 2).with("""
                a {"name":"boot","tags":["x,y","z"],"sizes":[38,44],"price":80.0,"sold":true,"v":[1,0],"maker":{"city":"Graz"}}
                b {"name":["wool","sock"],"tags":["z"],"sizes":[40],"price":9.5,"sold":false,"v":[0,5]}
                c {"name":null,"price":100}""");
    }
}
