package example;

import jakarta.servlet.http.HttpServletRequest;
import java.util.List;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

/** An ordinary web application. Only {@code application.properties} knows about the network. */
@SpringBootApplication
@RestController
public class NotesApplication {
    private final JdbcClient database;

    NotesApplication(JdbcClient database) {
        this.database = database;
    }

    public static void main(String[] args) {
        SpringApplication.run(NotesApplication.class, args);
    }

    record Note(String author, String text) {}

    @PostMapping("/notes")
    void add(@RequestBody String text, HttpServletRequest request) {
        // The remote host is the name of the dialing identity, which the router has verified.
        database.sql("insert into notes (author, text) values (?, ?)")
                .params(request.getRemoteHost(), text)
                .update();
    }

    @GetMapping("/notes")
    List<Note> latest() {
        return database.sql("select author, text from notes order by id desc limit 100")
                .query(Note.class)
                .list();
    }
}
