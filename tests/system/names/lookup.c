/* Prints the canonical name of a host, and the name of its address. */
#include <netdb.h>
#include <stdio.h>

int main(int count, char **arguments) {
    struct addrinfo hints = {.ai_flags = AI_CANONNAME | AI_ADDRCONFIG}, *found;
    char name[256] = "";
    int error = getaddrinfo(arguments[count - 1], NULL, &hints, &found);
    if (error) {
        puts(gai_strerror(error));
        return 1;
    }
    getnameinfo(found->ai_addr, found->ai_addrlen, name, sizeof name, NULL, 0, NI_NAMEREQD);
    printf("%s %s\n", found->ai_canonname, name);
    return 0;
}
