#!/bin/sh
# Draws the README's chart from the rows of table.sh: tools/benchmarks/chart.sh <docs/reference/performance.md >docs/images/speed.svg
awk -F ' *[|] *' '
    $2 ~ /^(one server|three nodes)/ && $2 !~ /Kvrocks/ && $4 ~ /^[0-9]+$/ {
        gsub("`", "", $3)
        label[++rows] = $2 ": " $3 ", depth " $4
        ratio[rows] = $7
    }
    END {
        left = 370; unit = 200; top = 44; step = 18; bottom = top + rows * step
        printf "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"840\" height=\"%d\"", bottom + 10
        print " font-family=\"sans-serif\" font-size=\"12\"><rect width=\"100%\" height=\"100%\" fill=\"#fff\"/>"
        print "<text x=\"10\" y=\"20\" font-size=\"14\" font-weight=\"bold\">Throughput relative to Valkey</text>"
        printf "<text x=\"%d\" y=\"%d\" text-anchor=\"middle\">Valkey</text>\n", left + unit, top - 8
        printf "<path d=\"M%d %dV%d\" stroke=\"#999\"/>\n", left + unit, top - 4, bottom
        for (i = 1; i <= rows; i++) {
            y = top + (i - 1) * step; width = unit * (ratio[i] < 2.1 ? ratio[i] : 2.1)
            printf "<text x=\"%d\" y=\"%d\" text-anchor=\"end\">%s</text>", left - 8, y + 11, label[i]
            printf "<rect x=\"%d\" y=\"%d\" width=\"%d\" height=\"14\" fill=\"#3b73b9\"/>", left, y, width
            printf "<text x=\"%d\" y=\"%d\">%s</text>\n", left + width + 5, y + 11, ratio[i]
        }
        print "</svg>"
    }'
