package ariadne.transport;

import java.security.cert.CertificateException;
import javax.naming.InvalidNameException;
import javax.naming.NamingException;
import javax.naming.directory.Attribute;
import javax.naming.ldap.LdapName;
import javax.naming.ldap.Rdn;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import javax.security.auth.x500.X500Principal;

/** Reads the common name (CN) of a certificate's subject. */
public final class CommonName {
  private CommonName() {}

  /** The last one if there are several, as in Go; empty for none. */
  public static String of(X500Principal subject) throws CertificateException {
    String name = "";
    try {
      for (Rdn part : new LdapName(subject.getName()).getRdns()) {
        Attribute found = part.toAttributes().get("CN");
        if (found != null) {
          name = found.get(found.size() - 1).toString();
        }
      }
    } catch (InvalidNameException e) {
      throw new CertificateException("its subject can't be read: " + subject, e);
    } catch (NamingException e) {
      throw new CertificateException(e);
    }
    return name;
  }

  /** Returns the name in the other side's verified certificate, or "" if there is none. */
  public static String ofPeer(SSLSession session) {
    try {
      return session != null && session.getPeerPrincipal() instanceof X500Principal subject
          ? of(subject)
          : "";
    } catch (SSLPeerUnverifiedException | CertificateException e) {
      return "";
    }
  }
}
