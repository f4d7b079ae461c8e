/* Stands in for Windows' curl.exe, with the real libcurl. It knows only the options of the server's line and script. */
#include <curl/curl.h>
#include <string.h>

int main(int count, char **words) {
    CURL *curl = curl_easy_init();
    const char *output = NULL;
    for (int i = 1; i < count; i++) {
        const char *word = words[i];
        if (!strcmp(word, "-o")) {
            output = words[++i];
        } else if (!strcmp(word, "--pinnedpubkey")) {
            curl_easy_setopt(curl, CURLOPT_PINNEDPUBLICKEY, words[++i]);
        } else if (!strcmp(word, "--retry") || !strncmp(word, "--speed-", 8)) {
            i++;
        } else if (word[0] != '-') {
            curl_easy_setopt(curl, CURLOPT_URL, word);
        } else if (word[1 + strspn(word + 1, "fgksS#")]) {
            return 2;
        } else {
            if (strchr(word, 'f')) curl_easy_setopt(curl, CURLOPT_FAILONERROR, 1L);
            if (strchr(word, 'k')) curl_easy_setopt(curl, CURLOPT_SSL_VERIFYPEER, 0L);
            if (strchr(word, 'k')) curl_easy_setopt(curl, CURLOPT_SSL_VERIFYHOST, 0L);
        }
    }
    FILE *file = output ? fopen(output, "wb") : NULL;
    if (!file) return 23;
    curl_easy_setopt(curl, CURLOPT_WRITEFUNCTION, fwrite);
    curl_easy_setopt(curl, CURLOPT_WRITEDATA, file);
    CURLcode code = curl_easy_perform(curl);
    if (code) fprintf(stderr, "curl: (%d) %s\n", code, curl_easy_strerror(code));
    return fclose(file) ? 23 : code;
}
